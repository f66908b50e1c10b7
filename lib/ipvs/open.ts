import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { networkInterfaces } from 'node:os';
import { CibError } from '../../cib/result/error.js';
import type { Environment } from '../os/environment.js';
import { endText, startProgram } from '../os/processes/program.js';
import type { Engine } from './engine.js';
import { ipvsEngine } from './ipvs.js';
import { type NftablesEngine, nftablesEngine, type PacketFilter } from './nftables.js';

const COMMAND_TIMEOUT_MS = 10_000;
const FORWARDING = { 4: '/proc/sys/net/ipv4/ip_forward', 6: '/proc/sys/net/ipv6/conf/all/forwarding' } as const;
const CONNECTIONS = '/proc/net/nf_conntrack';
const SBIN_DIRECTORIES = ['/sbin', '/usr/sbin'];

/** All programs with this name, in search order. */
const findPrograms = (name: string, env: Environment): string[] =>
  [...(env['PATH'] ?? '').split(':'), ...SBIN_DIRECTORIES]
    .filter(Boolean)
    .map((directory) => `${directory}/${name}`)
    .filter((file) => existsSync(file));

/** With this variable set, our own `ipvsadm` exits with this status, which identifies it even behind a wrapper. */
export const PROBE = { variable: 'METRONOME_IPVS_PROBE', status: 69 } as const;

/** The path of the distribution's `ipvsadm`, if it is installed and the kernel supports IPVS. */
export async function findIpvs(env: Environment): Promise<string | undefined> {
  const options = { env: { ...env, [PROBE.variable]: '1' }, timeout: COMMAND_TIMEOUT_MS };
  for (const program of findPrograms('ipvsadm', env)) {
    // Listing the table also loads the kernel module, if it is available.
    const end = await startProgram(program, ['-L', '-n'], { ...options, stdout: 'diagnostics' }).ended;
    if (end.kind === 'exited' && end.status !== PROBE.status) return end.status === 0 ? program : undefined;
  }
  return undefined;
}

/** @throws CibError if `nft` is not installed */
export function openNftables(env: Environment): NftablesEngine {
  const [nft] = findPrograms('nft', env);
  if (nft !== undefined) return nftablesEngine(packetFilter(nft, env));
  const message = 'IPVS is not available through ipvsadm, and the fallback, nft, is not installed';
  throw new CibError('EPROTONOSUPPORT', message);
}

/**
 * Open IPVS if available, otherwise nftables.
 * @throws CibError if neither is available
 */
export async function openEngine(env: Environment): Promise<Engine> {
  const ipvs = await findIpvs(env);
  return ipvs === undefined ? openNftables(env) : ipvsEngine(ipvs, env);
}

function packetFilter(nft: string, env: Environment): PacketFilter {
  const run = (args: readonly string[], input?: string) =>
    startProgram(nft, args, { env, timeout: COMMAND_TIMEOUT_MS, input, stdout: 'data' }).ended;
  return {
    async list(table) {
      // --terse omits the set elements, which may be thousands of clients
      const end = await run(['--terse', 'list', 'table', ...table.split(' ')]);
      if (end.kind === 'exited' && end.status === 0) return end.stdout;
      if (/No such file or directory/.test(end.stderr)) return undefined;
      throw new CibError('EIO', `nft: ${end.stderr.trim() || endText(end)}`);
    },
    async run(script) {
      const end = await run(['-f', '-'], script);
      if (end.kind !== 'exited' || end.status !== 0)
        throw new CibError('EIO', `nft: ${end.stderr.trim() || endText(end)}`);
    },
    allowForwarding(family) {
      const file = FORWARDING[family];
      try {
        // Write only if necessary: it resets other interface settings
        if (readFileSync(file, 'utf8').trim() === '0') writeFileSync(file, '1');
      } catch (error) {
        const { code } = error as NodeJS.ErrnoException;
        throw new CibError('EIO', `Cannot enable IPv${family} forwarding (${code}): set ${file} to 1 on the host`);
      }
    },
    connections() {
      try {
        return readFileSync(CONNECTIONS, 'utf8');
      } catch {
        // Not every kernel has this file.
        return '';
      }
    },
    isLocal: (address) =>
      /^(?:127\.|::1$)/.test(address) ||
      Object.values(networkInterfaces()).some((interfaces) => interfaces?.some((one) => one.address === address)),
  };
}
