import { chownSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { dirname } from 'node:path';
import { PACEMAKER_VERSION } from '../../cib/document/product.js';
import { CibError, onFile } from '../../cib/result/error.js';
import { callerVariables } from '../clients/pcsd/caller.js';
import { STOP_TIMEOUT_SECONDS } from '../corosync/stack.js';
import { systemAccounts } from '../os/accounts.js';
import type { Environment } from '../os/environment.js';
import { writeDurably } from '../os/fs/write.js';
import { isLab, labRestriction, nodeFile } from '../os/lab.js';
import type { Log } from '../os/logging/log.js';
import { endText, startProgram } from '../os/processes/program.js';
import { isStopped, type Services, servicesBy } from '../os/processes/services.js';
import { ON_BEHALF, type PcsdHost, type RunOptions, type ServiceName } from './host.js';
import { PCS_VERSION } from './version.js';

/** Stopping the cluster is the slowest command. */
const COMMAND_TIMEOUT_MS = 1000 * STOP_TIMEOUT_SECONDS;

const listDirectory = (directory: string): string[] =>
  readdirSync(directory, { withFileTypes: true }).map((entry) => entry.name + (entry.isDirectory() ? '/' : ''));

/** This host, or the lab node that the environment selects. */
export function systemHost(env: Environment, now: () => number, log: Log): PcsdHost {
  const spawn = async (program: string, args: readonly string[], { input, user, caller, cibFile }: RunOptions = {}) => {
    const problem = labRestriction(env, program);
    if (problem !== undefined) return { status: 127, stdout: '', stderr: problem };
    const childEnv = {
      ...env,
      LC_ALL: 'C',
      ...(user !== undefined && { CIB_user: user, [ON_BEHALF]: 'true' }),
      ...(caller && callerVariables(caller)),
      ...(cibFile !== undefined && { CIB_file: nodeFile(env, cibFile) }),
    };
    const end = await startProgram(program, args, { env: childEnv, timeout: COMMAND_TIMEOUT_MS, input, stdout: 'data' })
      .ended;
    if (end.kind === 'exited') return end;
    const reason = end.kind === 'refused' ? `${program}: ${end.code}` : `${program}: ${endText(end)}`;
    return { status: 127, stdout: end.stdout, stderr: `${end.stderr}${reason}` };
  };
  const run: PcsdHost['run'] = async (program, args, options) => {
    const { status, stdout, stderr } = await spawn(program, args, options);
    return { status, output: `${stdout}${stderr}`, stdout };
  };
  const resolve = (path: string): string => nodeFile(env, path);
  const exists = (path: string): boolean => existsSync(resolve(path));
  return {
    labNode: env['METRONOME_NODE'],
    read: (path) => (exists(path) ? onFile(undefined, () => readFileSync(resolve(path))) : undefined),
    write: (path, content, mode, owner) =>
      onFile(undefined, () => {
        const file = resolve(path);
        const created = mkdirSync(dirname(file), { recursive: true, mode: 0o750 });
        writeDurably(file, content, mode);
        const account = owner === undefined || isLab(env) ? undefined : systemAccounts().byName(owner);
        if (account) chownSync(file, account.uid, account.gid);
        if (account && created) chownSync(dirname(file), 0, account.gid);
      }),
    remove: (path) => onFile(undefined, () => rmSync(resolve(path), { force: true, recursive: true })),
    kind: (path) => (exists(path) ? (statSync(resolve(path)).isBlockDevice() ? 'device' : 'other') : undefined),
    list: (directory) => (exists(directory) ? onFile(undefined, () => listDirectory(resolve(directory))) : []),
    ...servicesOf(servicesBy({ run: (_, [program = '', ...args]) => spawn(program, args) })),
    run,
    async version(service) {
      // All hosts of a cluster must report the same version; PCSD_VERSION matches an older upstream pcsd.
      if (service === 'pcsd') return env['PCSD_VERSION'] ?? PCS_VERSION;
      if (service === 'pacemaker') return PACEMAKER_VERSION;
      return /version '([\d.]+)/.exec((await run('corosync', ['-v'])).output)?.[1];
    },
    now,
    log,
  };
}

function servicesOf(services: Services): Pick<PcsdHost, 'state' | 'needsStop' | 'control'> {
  return {
    async state(service) {
      const { active, enabled } = await services.state(undefined, unitOf(service));
      return { installed: active !== 'unknown', enabled: enabled === 'enabled', running: active === 'active' };
    },
    needsStop: async (service) => !isStopped(await services.state(undefined, unitOf(service))),
    async control(service, verb) {
      try {
        await services[verb](undefined, unitOf(service));
        return { status: 0, output: '' };
      } catch (error) {
        if (!(error instanceof CibError)) throw error;
        return { status: 1, output: error.message };
      }
    },
  };
}

const unitOf = (service: ServiceName): string => (service === 'booth' ? 'booth@booth' : service);
