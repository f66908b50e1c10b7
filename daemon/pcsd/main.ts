import { once } from 'node:events';
import { hostname } from 'node:os';
import { isLab } from '../../lib/os/lab.js';
import { runDaemon, type Start } from '../../lib/os/processes/lifetime.js';
import { writeAll } from '../../lib/os/stdio.js';
import { systemClock } from '../../lib/os/time/clock.js';
import { type Certificate, selfSigned } from '../../lib/pcsd/certificate.js';
import type { Handlers } from '../../lib/pcsd/exchange.js';
import { PATHS, type PcsdHost, PORT } from '../../lib/pcsd/host.js';
import { checkWithPam, LOGIN, runLogin } from '../../lib/pcsd/passwords.js';
import { systemHost } from '../../lib/pcsd/system.js';
import { versionText } from '../../lib/pcsd/version.js';
import { PCSD_CAPABILITIES } from './capabilities.js';
import { HANDLERS } from './handlers.js';
import { LOCAL_SOCKET, serveLocalUsers } from './local-socket.js';
import { servePcsd } from './server.js';
import { tlsSettings } from './tls.js';

/** The host's certificate, generated on first use. */
async function loadCertificate(host: PcsdHost): Promise<Certificate> {
  const certificate = host.read(PATHS.certificate);
  const key = host.read(PATHS.key);
  if (certificate && key) return { certificate: certificate.toString('utf8'), key: key.toString('utf8') };
  const generated = await selfSigned(hostname(), host.now());
  host.write(PATHS.key, generated.key, 0o600);
  host.write(PATHS.certificate, generated.certificate, 0o600);
  return generated;
}

const startWith =
  (extraHandlers: () => Handlers): Start =>
  async ({ log, port }) => {
    const { env } = process;
    const host = systemHost(env, systemClock.now, log);
    const handlers = { ...HANDLERS, ...extraHandlers() };
    const certificate = await loadCertificate(host);
    const tls = tlsSettings(env, (text) => log('warning', text));
    const addresses = env['PCSD_BIND_ADDR']?.match(/[^,\s]+/g) ?? [undefined];
    // Without `ipv6Only`, `::` would conflict with a listed IPv4 address.
    const options = { port: port ?? Number(env['PCSD_PORT'] || PORT), ipv6Only: addresses.length > 1 };
    const servers = addresses.map((address) =>
      servePcsd(host, checkWithPam, certificate, handlers, tls).listen({ ...options, host: address }),
    );
    await Promise.all(servers.map((server) => once(server, 'listening')));
    const local = isLab(env)
      ? undefined
      : await serveLocalUsers(LOCAL_SOCKET, host, handlers).catch((error: Error) =>
          log('warning', `Cannot listen on ${LOCAL_SOCKET}, which Cockpit needs: ${error.message}`),
        );
    log('notice', 'pcsd is accepting connections');
    return () => {
      local?.close();
      for (const server of servers) {
        server.closeAllConnections();
        server.close();
      }
    };
  };

/**
 * The entry point of `pcsd`.
 * @param extraHandlers additional request handlers
 * @returns the exit status
 */
export async function runPcsd(args: readonly string[], extraHandlers: () => Handlers = () => ({})): Promise<number> {
  if (args[0] === LOGIN) return runLogin();
  if (!args.includes('--version')) return runDaemon('pcsd', args, startWith(extraHandlers));
  writeAll(1, versionText(args.includes('--full'), PCSD_CAPABILITIES));
  return 0;
}
