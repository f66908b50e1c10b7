import { EXIT } from '../cib/result/codes.js';
import { CibError, type ErrorCode, returnCode } from '../cib/result/error.js';
import type { RuleContext } from '../cib/rules/context.js';
import { evaluateLifetime, type LifetimeResult } from '../cib/rules/lifetime.js';
import { type DateTime, isRepresentableYear } from '../cib/time/date.js';
import { TimeError } from '../cib/time/error.js';
import { localTime } from '../cib/time/local.js';
import { parseDate } from '../cib/time/parse.js';
import { Element } from '../cib/xml/element.js';
import { parseDocument } from '../cib/xml/parse.js';
import { type CommandResult, command } from '../lib/command/command.js';
import type { Context } from '../lib/command/context.js';
import { logXmlError } from '../lib/command/xmlerror.js';
import { flag, value } from '../lib/os/arguments/option.js';
import { UsageError } from '../lib/os/arguments/parse.js';

interface Check {
  readonly rule: string;
  /** Return code: ok, within_range, before_range, after_range, op_unsatisfied, or that of an error. */
  readonly code: ErrorCode;
}

/** The message for each result of an evaluation; other codes are errors. */
const MESSAGES: Partial<Record<ErrorCode, (rule: string) => string>> = {
  within_range: (rule) => `Rule ${rule} is still in effect`,
  ok: (rule) => `Rule ${rule} satisfies conditions`,
  after_range: (rule) => `Rule ${rule} is expired`,
  before_range: (rule) => `Rule ${rule} has not yet taken effect`,
  op_unsatisfied: (rule) => `Rule ${rule} does not satisfy conditions`,
};

export const crmRule = command({
  name: 'crm_rule',
  summary: 'check whether rules in the configuration are in effect',
  description:
    'Only rules with exactly one date_expression can be checked: a range, or a date_spec that specifies years.',
  formats: ['text', 'xml', 'json', 'none'],
  groups: [
    { id: 'modes', title: 'Modes (mutually exclusive):', help: 'Show modes of operation' },
    { id: 'data', title: 'Data:', help: 'Show data source options' },
    { id: 'additional', title: 'Additional Options:', help: 'Show additional options' },
  ],
  options: {
    check: flag('Check whether the rules are in effect', { short: 'c', group: 'modes' }),
    'xml-text': value('XML', 'Read this XML instead of the CIB ("-" for standard input)', {
      short: 'X',
      group: 'data',
    }),
    date: value('DATE', 'Evaluate the rules as of this date and time instead of now', {
      short: 'd',
      group: 'additional',
      complete: 'date',
    }),
    rule: value('ID', 'ID of a rule to check; may be repeated', {
      short: 'r',
      group: 'additional',
      complete: 'rule',
    }),
  },
  examples: [{ text: 'Check a rule for a given date', command: 'crm_rule --check --rule my-rule --date 2030-01-01' }],

  async run(args, context): Promise<CommandResult<readonly Check[]>> {
    if (!args.has('check')) throw new UsageError('No mode operation given');
    const rules = args.values('rule');
    if (rules.length === 0) throw new UsageError('--check requires use of --rule=');
    const clock = localTime(context.now());
    const now = dateOf(args.value('date'), clock, context);
    const given = args.value('xml-text');
    const document = given === undefined ? await currentCib(context) : await givenXml(given, context);
    if (!(document instanceof Element)) return document;

    const errors: string[] = [];
    const checks = rules.map((rule): Check => {
      const result = evaluateRule(document, rule, {
        now,
        clock,
        report: ({ level, source, message }) => context.log(level, source, message),
      });
      if (!(result.code in MESSAGES)) {
        errors.push(`Could not determine whether rule ${rule} is in effect: ${result.reason}`);
      }
      return { rule, code: result.code };
    });
    // The last code other than `ok` gives the exit status, even if it is `within_range`.
    const last = checks.findLast(({ code }) => code !== 'ok');
    return { value: checks, errors, exit: last ? returnCode(last.code).exit : 'OK' };
  },

  render: {
    text: (checks) =>
      checks
        .map(({ rule, code }) => MESSAGES[code]?.(rule))
        .flatMap((sentence) => (sentence === undefined ? [] : [`${sentence}\n`]))
        .join(''),
    xml: (checks) =>
      checks.map(
        ({ rule, code }) =>
          new Element('rule-check', { 'rule-id': rule, rc: String(EXIT[returnCode(code).exit].number) }),
      ),
  },
});

function dateOf(text: string | undefined, clock: DateTime, context: Context): DateTime {
  if (text === undefined) return clock;
  try {
    const date = parseDate(text, clock);
    if (isRepresentableYear(date.year)) return date;
  } catch (error) {
    if (!(error instanceof TimeError)) throw error;
    context.log('error', error.step, error.message);
  }
  throw new CibError('bad_input', `Invalid date specified: '${text}'`);
}

async function givenXml(given: string, context: Context): Promise<Element> {
  const text = given === '-' ? await context.stdin() : given;
  try {
    return parseDocument(text);
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    logXmlError(context, error, text);
    const what = given === '-' ? 'from STDIN' : `string: ${given}`;
    throw new CibError('bad_input', `Couldn't parse input ${what}`);
  }
}

/** The CIB in use, or a failed result. */
async function currentCib(context: Context): Promise<Element | CommandResult<never>> {
  let errorPrefix = 'Could not connect to the CIB';
  try {
    const cib = await context.cib();
    errorPrefix = 'CIB query failed';
    const { output } = await cib.call({ operation: 'query' });
    return output ?? { exit: 'NOINPUT' };
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    return { exit: error.rc.exit, errors: [`${errorPrefix}: ${error.rc.description}`] };
  }
}

function evaluateRule(document: Element, id: string, context: RuleContext): LifetimeResult {
  const [rule, ...others] = [...document.walk()].filter((element) => element.name === 'rule' && element.id === id);
  if (!rule) return { code: 'ENXIO', reason: 'Rule not found' };
  if (others.length > 0) return { code: 'duplicate_id', reason: 'Found more than one rule with matching ID' };
  return evaluateLifetime(rule, context);
}
