import { ignoreCibError } from '../../cib/result/error.js';
import type { OptionTable } from '../../lib/os/arguments/option.js';
import { type Args, UsageError } from '../../lib/os/arguments/parse.js';
import { positionOf } from '../../lib/os/arguments/position.js';
import type { Environment } from '../../lib/os/environment.js';
import { writeAll } from '../../lib/os/stdio.js';
import { SILENT } from '../console.js';
import type { Candidate } from '../grammar/expectation.js';
import { ROOT } from '../levels/root/root.js';
import { FORMATS, OPTIONS } from '../options.js';
import { valuesOf } from '../preferences/preference.js';
import { PREFERENCES } from '../preferences/table.js';
import { takeDestination } from '../remote/destination.js';
import { Session } from '../session.js';
import { complete } from './complete.js';
import { fileOffer, NO_OFFER, type Offer, optionOffer, reply, typedLine } from './outer-shell.js';

/** `crm --compgen POINT LINE [SHELL [WORD]]` prints the completions of a command line of `crm`. */
export async function completeFor([, line = '', shell, replaced]: readonly string[], now: () => Date): Promise<number> {
  writeAll(1, reply(await crmOffer(line, process.env, now), line, shell, replaced));
  return 0;
}

export async function crmOffer(line: string, inherited: Environment, now: () => Date): Promise<Offer> {
  const table: OptionTable = OPTIONS;
  const { before, word, quoted, env, redirection } = typedLine(line, inherited);
  if (redirection !== undefined) return fileOffer(redirection);
  const position = positionOf(table, before, word, { leading: true });
  if (!position) return NO_OFFER;
  if (position.kind === 'option') return optionOffer(table, word);
  const { args } = position;
  if (position.kind === 'argument')
    return onNode(args, env, (own) => commandOffer(quoted.slice(-args.positional.length).join(' '), args, own, now));
  const { name, partial } = position;
  if (name === 'opt') return { candidates: settingsFor(partial), partial };
  const { valuesFor } = await import('./values.js');
  const offer = async (own: Environment) => ({
    candidates: await valuesFor(table[name] ?? {}, { partial, args, env: own }),
    partial,
  });
  return name === 'cib' ? onNode(args, env, offer) : offer(env);
}

/** With `--host`, this takes a login that asks nothing. If that fails, the workstation's cluster is not offered. */
async function onNode(args: Args, given: Environment, offer: (env: Environment) => Promise<Offer>): Promise<Offer> {
  const env = { ...given };
  try {
    const destination = takeDestination(args.value('host'), args.has('sudo'), env);
    const host = destination && (await (await import('../remote/start.js')).useHost(destination, env, 'background'));
    return await offer(env).finally(() => host?.close());
  } catch (error) {
    return error instanceof UsageError ? NO_OFFER : (ignoreCibError(error) ?? NO_OFFER);
  }
}

/** The values of `-o`. */
function settingsFor(partial: string): Candidate[] {
  const preference = PREFERENCES.find(({ name }) => partial.startsWith(`${name}=`));
  if (preference) return valuesOf(preference).map((value) => ({ text: `${preference.name}=${value}` }));
  // The sections come first, so that the many options do not hide the formats.
  const names = PREFERENCES.map(({ name, summary }) =>
    partial.includes('.') ? { text: `${name}=`, about: summary } : { text: name.slice(0, name.indexOf('.') + 1) },
  );
  return [...FORMATS.map((text) => ({ text })), ...names.map((name) => ({ ...name, open: true }))];
}

async function commandOffer(command: string, args: Args, env: Environment, now: () => Date): Promise<Offer> {
  const cib = args.value('cib');
  const session = new Session(
    { ...env, ...(cib !== undefined && { CIB_shadow: cib === 'live' ? undefined : cib }) },
    SILENT,
    { force: false, no: true, wait: false, format: 'text', scripts: args.value('scriptdir') },
    '',
    now,
  );
  session.stack.push(ROOT);
  try {
    const completion = await complete(session, command).catch(ignoreCibError);
    return completion ? { candidates: completion.candidates, partial: completion.word } : NO_OFFER;
  } finally {
    await session.disconnect();
  }
}
