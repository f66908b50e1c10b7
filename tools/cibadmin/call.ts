import { SECTIONS } from '../../cib/document/sections.js';
import { OperationError } from '../../cib/operations/failure.js';
import type { Request } from '../../cib/operations/request.js';
import { CibError } from '../../cib/result/error.js';
import { Element } from '../../cib/xml/element.js';
import { serializePretty } from '../../cib/xml/serialize.js';
import type { CibClient } from '../../lib/clients/cib/client.js';
import { withCall } from '../../lib/clients/cib/forced.js';
import type { CommandResult } from '../../lib/command/command.js';
import type { Context } from '../../lib/command/context.js';
import type { Args } from '../../lib/os/arguments/parse.js';
import { withTimeout } from '../../lib/os/time/timeout.js';
import { gatedClient, isAgent } from '../gated.js';
import { type CibCommand, COMMANDS, type CommandName } from './commands.js';
import { type Name, SCOPES } from './options.js';

export interface CibadminOutput {
  /** An XML document, or a CIB annotated by --show-access. */
  readonly xml?: string;
  readonly digest?: string;
  /** The paths of the matches, which `xml` also contains. */
  readonly paths?: readonly string[];
  readonly note?: string;
}

const DEFAULT_TIMEOUT_S = 30;
const EXPLAINED: ReadonlySet<string> = new Set(['ENXIO', 'EINVAL', 'schema_validation', 'old_data', 'diff_resync']);

/** Performs one CIB request and formats its result. */
export class CibCall {
  private readonly warnings: string[] = [];

  constructor(
    private readonly args: Args<Name>,
    private readonly context: Context,
    private readonly name: CommandName,
  ) {}

  /** Lines for standard error. */
  warn(...lines: readonly string[]): void {
    this.warnings.push(...lines);
  }

  /** @param render replaces the plain serialisation of a whole CIB */
  async run(input: Element | undefined, render?: (root: Element) => string): Promise<CommandResult<CibadminOutput>> {
    const request = this.request(input);
    let client: CibClient;
    try {
      client = await this.context.cib();
    } catch (error) {
      return this.failed('Could not connect to the CIB API', error, true);
    }
    const { verbosity, terminal } = this.context;
    const explain = terminal || verbosity > 0 ? await this.explainer(client, request) : undefined;
    try {
      const result = await this.perform(client, request, render);
      return { ...result, errors: [...this.warnings, ...((await explain?.()) ?? [])] };
    } catch (error) {
      if (!(error instanceof CibError)) throw error;
      if (error instanceof XpathError)
        return {
          exit: 'USAGE',
          errors: [`${this.context.program}: ${error.message}`, ...(explain ? error.details : [])],
        };
      const diagnosis = (await explain?.(error)) ?? [];
      const namesElements = explain !== undefined && error.code === 'schema_validation' && diagnosis.length === 0;
      const result = this.failed('CIB API call failed', error, namesElements);
      return { ...result, errors: [...(result.errors ?? []), ...diagnosis] };
    } finally {
      await client.close();
    }
  }

  /** There is no timeout by default, because a change may have to wait out a long Corosync token timeout. */
  private timeoutMs(): number {
    if (!this.args.has('timeout')) return 0;
    const seconds = Number(this.args.value('timeout'));
    if (seconds >= 1) return seconds * 1000;
    this.warn(`Timeout must be positive, defaulting to ${DEFAULT_TIMEOUT_S}`);
    return DEFAULT_TIMEOUT_S * 1000;
  }

  private request(input: Element | undefined): Request {
    const selector = this.args.last('scope', 'xpath');
    if (selector?.name === 'scope') this.checkScope(selector.value as string);
    const { operation, options }: CibCommand = COMMANDS[this.name];
    return {
      operation: operation as Request['operation'],
      [selector?.name === 'xpath' ? 'xpath' : 'section']: selector?.value,
      input: this.name === 'replace' ? withStatus(input) : input,
      options: { ...options?.(this.args) },
    };
  }

  /** A misspelt scope never widens an operation to the whole CIB. Most operations fail with it. */
  private checkScope(scope: string): void {
    if (SCOPES.includes(scope)) return;
    const invalid = `Invalid value '${scope}' for '--scope'`;
    if (SECTIONS.includes(scope)) this.warn(`${invalid}. Operation will apply to the entire CIB`);
    else this.warn(`${invalid}: expected one of ${SCOPES.join(', ')}`);
  }

  private async perform(
    client: CibClient,
    request: Request,
    render: ((root: Element) => string) | undefined,
  ): Promise<CommandResult<CibadminOutput>> {
    if (request.xpath !== undefined) await requireValidXpath(request.xpath);
    const paths = request.options?.addressOnly && request.xpath !== undefined;
    const timeoutMs = this.timeoutMs();
    if (request.operation === 'query' && !render && !paths)
      return { value: { xml: await withTimeout(timeoutMs, client.queryText(request)) } };
    // The timeout is that of each call. It must not end the command while removed resources stop.
    const timed = withCall(client, (each) => withTimeout(timeoutMs, client.call(each)));
    const isRestore = request.operation === 'replace' && client.backend === 'live';
    const sent = isRestore ? await (await import('./holds.js')).withoutEndedRestarts(timed, request) : request;
    const force = (COMMANDS[this.name] as CibCommand).unsafe ? undefined : this.args.has('force');
    const gated = (each: CibClient): CibClient => gatedClient(each, this.context, { force });
    // Inside crm or pcs, the caller has judged the file.
    if (isRestore && !client.verifies && !isAgent(this.context)) {
      await (await import('./file.js')).replaceByFile(timed, gated, sent, this.args, this.context);
      return {};
    }
    const { output, upgrade } = await gated(timed).call(sent);
    if (upgrade && upgrade.length > 0) {
      const { reportUpgrade } = await import('../../lib/command/upgrade-report.js');
      reportUpgrade(upgrade, this.context);
    }
    if (!output) return {};
    if (render && output.name === 'cib') return { value: { xml: render(output) } };
    const xml = serializePretty(output);
    if (!paths || output.name !== 'xpath-query') return { value: { xml } };
    return { value: { xml, paths: [...output.elements('xpath-query-path')].map(({ id }) => id ?? '') } };
  }

  /** Only a deletion can succeed without a match, and it changes what its expression matches. */
  private async explainer(client: CibClient, request: Request): Promise<(error?: CibError) => Promise<string[]>> {
    const load = () => import('./diagnosis.js');
    const isDeletion = request.operation === 'delete' && request.xpath !== undefined;
    const before = isDeletion ? await (await load()).readableCib(client) : undefined;
    return async (error) => {
      if (!before && (!error || !EXPLAINED.has(error.code))) return [];
      const { diagnosisOf, readableCib } = await load();
      const cib = before ?? (await readableCib(client));
      return cib ? diagnosisOf(cib, request, error, this.args.value('xml-file')) : [];
    };
  }

  private failed(what: string, error: unknown, detailed = false): CommandResult<CibadminOutput> {
    if (!(error instanceof CibError)) throw error;
    const { code, rc, details } = error;
    if (this.name === 'upgrade' && code === 'schema_unchanged') {
      return { value: { note: `Upgrade unnecessary: ${rc.description}` }, errors: this.warnings };
    }
    const reason = error instanceof RenderError ? error.message : `${what}: ${rc.description}`;
    // The descriptions of these codes, such as "Argument list too long", do not say which limit was exceeded.
    const limit = (code === 'E2BIG' || code === 'ERANGE') && error.message !== rc.description ? [error.message] : [];
    const errors = [...this.warnings, `${this.context.program}: ${reason}`, ...limit, ...(detailed ? details : [])];
    if (error instanceof OperationError) return { value: { xml: error.output }, exit: rc.exit, errors };
    return { exit: error instanceof RenderError ? 'CONFIG' : rc.exit, errors };
  }
}

/** Rendering a result failed. The message is printed without a further prefix. */
export class RenderError extends CibError {}

class XpathError extends CibError {}

/** For the CIB manager an invalid expression matches nothing, so a deletion would succeed. */
async function requireValidXpath(xpath: string): Promise<void> {
  const { faultIn, isPlain, loadEngine } = await import('../../cib/xpath/select.js');
  if (!isPlain(xpath)) await loadEngine();
  const fault = faultIn(xpath);
  if (!fault) return;
  const marked = [`  ${xpath}`, `  ${' '.repeat(fault.offset)}^`];
  throw new XpathError('EINVAL', `invalid XPath: ${fault.problem} at column ${fault.offset + 1}`, {}, marked);
}

/** Add an empty status section to a CIB that has none. */
function withStatus(input: Element | undefined): Element | undefined {
  if (input?.name !== 'cib' || input.child('status')) return input;
  const copy = input.clone();
  copy.append(new Element('status'));
  return copy;
}
