import { CibError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import { parseDocument } from '../../cib/xml/parse.js';
import type { Context } from '../../lib/command/context.js';
import { readXml } from '../../lib/command/input.js';
import { placeInSection, warnOfInvalidValue } from '../../lib/command/option-values.js';
import { type Args, UsageError } from '../../lib/os/arguments/parse.js';
import type { Name } from './options.js';

/**
 * Read the input from --xml-file, --xml-text or --xml-pipe, in that order of precedence.
 * @param orXpath the usage error mentions --xpath as an alternative
 * @throws UsageError if none is given; CibError `bad_input` if it cannot be read or parsed
 */
export async function readInput(args: Args<Name>, context: Context, orXpath: boolean): Promise<Element> {
  const file = args.value('xml-file');
  const text = args.value('xml-text');
  if (file === undefined && text === undefined && !args.has('xml-pipe')) {
    const either = orXpath ? 'either --xpath or ' : '';
    throw new UsageError(`The supplied command requires ${either}input via --xml-file, --xml-text, or --xml-pipe`);
  }
  try {
    if (file !== undefined) return await readXml(file, context);
    return text !== undefined ? parseDocument(text) : await readXml('-', context);
  } catch (error) {
    if (!(error instanceof CibError)) throw error;
    const source = file ?? (text === undefined ? 'stdin' : 'input string');
    throw new CibError('bad_input', `Couldn't parse input from ${source}`, {}, [reason(error, file)]);
  }
}

/** Warn of invalid option values. The place of a lone pair is known only from --scope. */
export function checkValues(input: Element, args: Args<Name>, context: Context): void {
  const inScope = placeInSection(args.value('scope') ?? '');
  for (const pair of input.walk()) {
    if (pair.name !== 'nvpair') continue;
    const { parent: set } = pair;
    const place = set ? { set: set.name, owner: set.parent?.name ?? inScope?.owner ?? 'primitive' } : inScope;
    if (place) warnOfInvalidValue(context, place, pair.get('name') ?? '', pair.get('value') ?? '');
  }
}

const reason = ({ code, message, place }: CibError, file = 'input'): string =>
  new CibError(code, message, place.line === undefined ? {} : { ...place, file }).located;
