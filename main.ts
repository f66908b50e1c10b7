#!/usr/bin/env node
/**
 * The one executable: the name it is called by chooses the command, as in busybox.
 * `metronome NAME ARG…` does the same under any name.
 */
import { basename } from 'node:path';

/** `exe`: `crm cluster upgrade` asks /proc/PID/exe which build a daemon runs. */
const OWN_NAMES = new Set(['exe', 'metronome', 'main', 'main.js', 'main.ts']);

type Run = (args: readonly string[]) => Promise<number>;

/** By the names that people watch and end them by. */
const DAEMONS: ReadonlyMap<string, () => Promise<Run>> = new Map([
  ['corosync', async () => (await import('./daemon/membership/main.js')).runCorosync],
  ['metronome-cibd', async () => (await import('./daemon/cib/main.js')).runDaemon],
  ['metronome-page', async () => (await import('./web/main.js')).runLabPage],
  ['pacemaker-attrd', async () => (await import('./daemon/attributes/main.js')).runAttributes],
  ['pacemaker-based', async () => (await import('./daemon/cib/main.js')).runDaemon],
  ['pacemaker-controld', async () => (await import('./daemon/controller/main.js')).runController],
  ['pacemaker-execd', async () => (await import('./daemon/executor/main.js')).runExecutor],
  ['pacemaker-fenced', async () => (await import('./daemon/fencer/main.js')).runFencer],
  ['pacemaker-remoted', async () => (await import('./daemon/executor/main.js')).runRemoteExecutor],
  ['pacemaker-schedulerd', async () => (await import('./daemon/scheduler/service/main.js')).runScheduler],
  ['pcsd', async () => (await import('./web/main.js')).runPcsd],
]);
/** Clients ask them what version they are, and what options they have. */
const TOLD = new Set(['metadata', 'version']);
const DESCRIBED = /^pacemaker-(?:based|controld|fenced|schedulerd)$/;

/** What the runtime puts in the place of bytes that are no UTF-8: saved, it would damage a configuration. */
const UNREADABLE = '\ufffd';

async function main(): Promise<number> {
  // A compiled executable reports its own path in argv[1]; what the user called it by is argv0.
  let [name, args] = [basename(process.env['METRONOME_ARGV0'] ?? process.argv0), process.argv.slice(2)];
  if (OWN_NAMES.has(name) || name === 'node' || name === 'bun') {
    const [first = '', ...rest] = args;
    [name, args] = [basename(first), rest];
  }
  const broken = args.findIndex((arg) => arg.includes(UNREADABLE));
  if (broken >= 0) {
    process.stderr.write(`${name}: argument ${broken + 1} is not valid UTF-8\n`);
    return name === 'crm' ? 2 : 64;
  }
  if (DESCRIBED.test(name) && (TOLD.has(args[0] ?? '') || !DAEMONS.has(name))) {
    const { runDescribed } = await import('./tools/options/daemon.js');
    return runDescribed(name, args);
  }
  const daemon = DAEMONS.get(name);
  if (daemon) {
    const { switchToDaemonUser } = await import('./daemon/launcher/unprivileged.js');
    await switchToDaemonUser(name, process.env);
    // What a daemon has left open must not keep it when it has been told to stop.
    process.exit(await (await daemon())(args));
  }
  if (name === 'crm') {
    const { runShell } = await import('./shell/main.js');
    return runShell(args);
  }
  if (name === 'pcs') {
    const { runPcs } = await import('./tools/pcs/main.js');
    return runPcs(args);
  }
  if (name === 'crm_report') {
    const { runReport } = await import('./shell/crm_report.js');
    return runReport(args);
  }
  if (['', '--help', '-h', '--version'].includes(name)) {
    const { runAbout } = await import('./tools/about.js');
    return runAbout(name, args);
  }
  if (name === 'complete') {
    const { runComplete } = await import('./completions/candidates.js');
    return runComplete(args, process.env);
  }
  const { runTool } = await import('./tools/main.js');
  return runTool(name, args);
}

/** @returns the exit status */
async function failed(error: unknown): Promise<number> {
  // A full disk behind the standard output, and the like, are no fault of ours.
  if (error instanceof Error && 'syscall' in error) {
    const { fromFileError } = await import('./cib/result/error.js');
    const { message, exit } = fromFileError(error);
    process.stderr.write(`${basename(process.env['METRONOME_ARGV0'] ?? process.argv0)}: ${message}\n`);
    return exit.number;
  }
  process.stderr.write(`metronome: internal error: ${error instanceof Error ? error.stack : String(error)}\n`);
  return 70;
}

void main()
  .catch(failed)
  .then((code) => {
    process.exitCode = code;
  });
