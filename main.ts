#!/usr/bin/env node
import { basename } from 'node:path';
/**
 * A multi-call executable: the invoked name selects the command, as in busybox. `metronome NAME ARG…` does the same
 * under any name.
 */
import { hasUncertainChange, onDelayedReply, onUnstoredChange } from './lib/clients/cib/unstored.js';
import { allowPacemaker } from './lib/clients/pacemaker/fallback.js';
import { writeAll } from './lib/os/stdio.js';

/** `exe`: `crm cluster upgrade` asks /proc/PID/exe which build a daemon runs. */
const OWN_NAMES = new Set(['exe', 'metronome', 'main', 'main.js', 'main.ts']);

type Run = (args: readonly string[]) => Promise<number>;

/** By process name. */
const DAEMONS: ReadonlyMap<string, () => Promise<Run>> = new Map([
  ['corosync', async () => (await import('./daemon/membership/main.js')).runCorosync],
  ['metronome-hold', async () => (await import('./daemon/launcher/hold.js')).runHold],
  ['metronome-page', async () => (await import('./web/main.js')).runLabPage],
  ['metronome-postgresql', async () => (await import('./daemon/postgresql/main.js')).runPostgresql],
  ['metronome-rollback', async () => (await import('./daemon/cib/rollback-main.js')).runRollback],
  ['pacemaker-attrd', async () => (await import('./daemon/attributes/main.js')).runAttributes],
  ['pacemaker-based', async () => (await import('./daemon/cib/main.js')).runDaemon],
  ['pacemaker-controld', async () => (await import('./daemon/controller/main.js')).runController],
  ['pacemaker-execd', async () => (await import('./daemon/executor/main.js')).runExecutor],
  ['pacemaker-fenced', async () => (await import('./daemon/fencer/main.js')).runFencer],
  ['pacemaker-remoted', async () => (await import('./daemon/executor/main.js')).runRemoteExecutor],
  ['pacemaker-schedulerd', async () => (await import('./daemon/scheduler/main.js')).runScheduler],
  ['pcsd', async () => (await import('./web/main.js')).runPcsd],
]);
/** Arguments that make a daemon print its options or version instead of running. */
const INFO_ARGUMENTS = new Set(['metadata', 'version']);
const HAS_METADATA = /^pacemaker-(?:based|controld|fenced|schedulerd)$/;

/** The runtime substitutes this for invalid UTF-8. Saving it would corrupt the configuration. */
const REPLACEMENT_CHARACTER = '\ufffd';

const ABOUT = ['', '--help', '-h', '--version'];
const NEEDS_NO_CLUSTER = new Set([...ABOUT, 'complete']);
/** Ignoring `CIB_port` would change the local cluster instead of the intended one. */
const NO_REMOTE_CIB =
  'CIB_port is set, but remote CIB administration is not supported: run the command on a cluster node ' +
  '(ssh NODE COMMAND) or use pcsd; unset CIB_port to act locally';
/** The exit status of Pacemaker's tools when they cannot reach the remote CIB. */
const NOT_CONNECTED = 102;

const WORKS_ON_PACEMAKER = new Set(['complete', 'crm', 'crm_exporter', 'crm_shadow', 'metronome-web', 'pcs']);

const ATTRIBUTE_TOOLS = new Set(['crm_attribute', 'crm_master']);

async function main(): Promise<number> {
  // A compiled executable reports its own path in argv[1]; argv0 has the invoked name.
  let name = basename(process.env['METRONOME_ARGV0'] ?? process.argv0);
  let args = process.argv.slice(2);
  if (OWN_NAMES.has(name) || name === 'node' || name === 'bun') {
    const [first = '', ...rest] = args;
    name = basename(first);
    args = rest;
  }
  // The name of crm in metronome-tools, which installs beside crmsh.
  if (name === 'mcrm') name = 'crm';
  const invalidIndex = args.findIndex((arg) => arg.includes(REPLACEMENT_CHARACTER));
  if (invalidIndex >= 0) {
    writeAll(2, `${name}: argument ${invalidIndex + 1} is not valid UTF-8\n`);
    return name === 'crm' ? 2 : 64;
  }
  if (HAS_METADATA.test(name) && (INFO_ARGUMENTS.has(args[0] ?? '') || !DAEMONS.has(name))) {
    const { printDaemonInfo } = await import('./tools/daemon-metadata.js');
    return printDaemonInfo(name, args);
  }
  const daemon = DAEMONS.get(name);
  if (daemon) {
    (await import('./lib/os/processes/process.js')).ignoreDebugSignals();
    (await import('./lib/os/time/zone.js')).useSystemZone();
    const { switchToDaemonUser } = await import('./daemon/launcher/unprivileged.js');
    await switchToDaemonUser(name, process.env);
    // Open handles must not keep a stopped daemon alive.
    process.exit(await (await daemon())(args));
  }
  if (process.env['CIB_port'] && !NEEDS_NO_CLUSTER.has(name)) {
    writeAll(2, `${name}: ${NO_REMOTE_CIB}\n`);
    return name === 'crm' || name === 'pcs' ? 1 : NOT_CONNECTED;
  }
  if (WORKS_ON_PACEMAKER.has(name)) allowPacemaker();
  let isUnstored = false;
  onUnstoredChange((message) => {
    writeAll(2, `${name}: ${message}\n`);
    isUnstored = true;
  });
  onDelayedReply((reason) => writeAll(2, `${name}: ${reason}\n`));
  const status = await runCommand(name, args);
  // crm's status 1 says that nothing has changed.
  if (name === 'crm' && (status === 1 ? hasUncertainChange : status === 0 && isUnstored)) return 3;
  // Report success to agents even if the change is not on disk: the attribute has taken effect, and an error would fail
  // the agent's action.
  const isCalledByAgent = ATTRIBUTE_TOOLS.has(name) && process.env['OCF_RESOURCE_INSTANCE'] !== undefined;
  return status === 0 && isUnstored && !isCalledByAgent ? 1 : status;
}

async function runCommand(name: string, args: string[]): Promise<number> {
  if (name === 'crm') {
    const { runShell } = await import('./shell/main.js');
    return runShell(args);
  }
  if (name === 'pcs') {
    const { runPcs } = await import('./tools/pcs/main.js');
    return runPcs(args);
  }
  if (name === 'metronome-web') {
    const { runOwnPage } = await import('./web/main.js');
    process.exit(await runOwnPage(Number(args[0] ?? 0)));
  }
  if (name === 'metronome-audit') return (await import('./lib/health/parallel-audit.js')).runAuditWorker(args);
  if (name === 'crm_report') {
    const { runReport } = await import('./shell/crm_report.js');
    return runReport(args);
  }
  if (ABOUT.includes(name)) {
    const { runAbout } = await import('./tools/about.js');
    return runAbout(name, args);
  }
  if (name === 'relay') {
    await (await import('./lib/remote/relay.js')).runRelay(process.env);
    process.exit(0);
  }
  if (name === 'complete') {
    const { runComplete } = await import('./completions/candidates.js');
    return runComplete(args, process.env);
  }
  const { runTool } = await import('./tools/main.js');
  return runTool(name, args);
}

/** @returns the exit status */
async function reportFatalError(error: unknown): Promise<number> {
  // A system error, such as a full disk under standard output, is not an internal error.
  if (error instanceof Error && 'syscall' in error) {
    const { fromFileError } = await import('./cib/result/error.js');
    const { message, exit } = fromFileError(error);
    writeAll(2, `${basename(process.env['METRONOME_ARGV0'] ?? process.argv0)}: ${message}\n`);
    return exit.number;
  }
  writeAll(2, `metronome: internal error: ${error instanceof Error ? error.stack : String(error)}\n`);
  return 70;
}

void main()
  .catch(reportFatalError)
  .then((code) => {
    process.exitCode = code;
  });
