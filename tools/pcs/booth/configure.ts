import { emptyCib } from '../../../cib/document/empty.js';
import { CibError } from '../../../cib/result/error.js';
import { acquireAfterNote, releaseSeconds } from '../../../lib/setup/bootstrap/ticket-release.js';
import type { PcsContext } from '../cli/context.js';
import { CommandLineError, Refused } from '../cli/errors.js';
import { argsAfter, byUniqueKeyword, pairs } from '../cli/words.js';
import { emptyValue, unknownOptions, wrongValue } from '../output/messages.js';
import { listed, sortedPairs } from '../output/text.js';
import { isSet } from '../system/settings.js';
import { checkDistinct } from '../validation/checks.js';
import { checkTicketName } from '../validation/ids.js';
import { type BoothLine, hasTicket, isGlobal, TICKET_OPTIONS, withOption } from './config.js';
import { boothFiles, createBooth, readBooth, saveBooth } from './files.js';

/** `pcs booth setup` */
export function setup(words: readonly string[], context: PcsContext): void {
  const found = byUniqueKeyword(words, ['sites', 'arbitrators'], false);
  const sites = argsAfter(found, 'sites');
  const arbitrators = argsAfter(found, 'arbitrators');
  if (sites.length === 0) throw new CommandLineError();
  const files = boothFiles(context);
  const { reports } = context;
  const peers = [...sites, ...arbitrators];
  if (sites.length < 2) {
    reports.error(`lack of sites for booth configuration (need 2 at least): sites ${listed(sites)}`);
  }
  if (peers.length % 2 === 0) reports.error(`odd number of peers is required (entered ${peers.length} peers)`);
  checkDistinct(reports, peers, 'duplicate address for booth configuration');
  reports.check();
  const lines: BoothLine[] = [
    ...sites.map((value) => ({ key: 'site', value })),
    ...arbitrators.map((value) => ({ key: 'arbitrator', value })),
  ];
  const enabled = isSet(context.env, 'booth_enable_authfile_set_enabled')
    ? withOption(lines, 'enable-authfile', 'yes')
    : lines;
  createBooth(context, files, withOption(enabled, 'authfile', files.key));
}

/** `pcs booth ticket add` */
export async function addTicket(words: readonly string[], context: PcsContext): Promise<void> {
  const [name, ...rest] = words;
  if (name === undefined) throw new CommandLineError();
  const options = new Map(pairs(rest));
  const files = boothFiles(context);
  const lines = readBooth(files);
  checkTicketName(context.reports, name);
  if (hasTicket(lines, name)) {
    context.reports.error(`booth ticket name '${name}' already exists in configuration`);
  }
  checkTicketOptions(context, options);
  context.reports.check();
  // A manual ticket does not expire, and a file of --booth-conf may be for another cluster.
  const mode = options.get('mode') ?? defaultOf(lines, 'mode');
  if (files.installed && !options.has('acquire-after') && mode?.toLowerCase() !== 'manual') {
    const seconds = await acquireAfterSeconds(context, name, secondsOf(defaultOf(lines, 'acquire-after')));
    if (seconds !== undefined) options.set('acquire-after', String(seconds));
  }
  const values = sortedPairs(options).map(([key, value]) => ({
    key,
    value: key === 'mode' ? value.toLowerCase() : value,
  }));
  saveBooth(files, [...lines, { key: 'ticket', value: name, options: values }]);
}

/** What the file gives every ticket. */
const defaultOf = (lines: readonly BoothLine[], name: string): string | undefined =>
  lines
    .find(({ key, value }) => key === 'ticket' && value === '__defaults__')
    ?.options?.findLast(({ key }) => key === name)?.value;

const secondsOf = (text = '0'): number => Number.parseFloat(text) / (text.endsWith('ms') ? 1000 : 1);

/**
 * Booth's default is 0, with which one site starts a ticket's resources while the other still stops them.
 * @returns undefined if the seconds that the ticket inherits are enough
 */
async function acquireAfterSeconds(
  context: PcsContext,
  ticket: string,
  inherited: number,
): Promise<number | undefined> {
  const workspace = await context.workspace().catch((error: unknown) => {
    if (!(error instanceof Refused || error instanceof CibError)) throw error;
  });
  const seconds = releaseSeconds(workspace?.cib ?? emptyCib(), [ticket], context.world.now().getTime());
  if (inherited >= seconds) return undefined;
  if (workspace) context.reports.info(acquireAfterNote(seconds));
  else context.reports.warning(`Unable to read the CIB, so default timeouts are assumed. ${acquireAfterNote(seconds)}`);
  return seconds;
}

function checkTicketOptions({ reports }: PcsContext, options: ReadonlyMap<string, string>): void {
  const others = [...options.keys()].filter((name) => !TICKET_OPTIONS.includes(name));
  const messageFor = (names: readonly string[]): string => unknownOptions(names, TICKET_OPTIONS, 'booth ticket');
  // booth reads a global option as global even after a ticket, so this error is not forceable.
  const global = others.filter(isGlobal);
  const unknown = others.filter((name) => !isGlobal(name));
  if (unknown.length > 0) reports.forceableError(messageFor(unknown));
  if (global.length > 0) reports.error(messageFor(global));
  for (const [name, value] of options) if (name !== 'mode' && value.trim() === '') reports.error(emptyValue(name));
  const mode = options.get('mode');
  if (mode !== undefined && !['auto', 'manual'].includes(mode.toLowerCase())) {
    reports.forceableError(wrongValue('mode', mode, ['auto', 'manual']));
  }
}

/** `pcs booth ticket remove` */
export function removeTicket(words: readonly string[], context: PcsContext): void {
  const [name] = words;
  if (name === undefined || words.length > 1) throw new CommandLineError();
  const files = boothFiles(context);
  const lines = readBooth(files);
  if (!hasTicket(lines, name)) context.reports.fatal(`booth ticket name '${name}' does not exist`);
  saveBooth(
    files,
    lines.filter(({ key, value }) => key !== 'ticket' || value !== name),
  );
}

/** `pcs booth enable-authfile` and `clean-enable-authfile` */
export const switchAuthfile =
  (value: 'yes' | '') =>
  (context: PcsContext): void => {
    const files = boothFiles(context);
    saveBooth(files, withOption(readBooth(files), 'enable-authfile', value));
  };

/**
 * The instance's name.
 * @throws Refused if --booth-conf and --booth-key are given
 */
export function installedName(context: PcsContext): string {
  const { name, installed } = boothFiles(context);
  if (!installed) throw new Refused("This command does not support passing '--booth-conf', '--booth-key'");
  return name;
}
