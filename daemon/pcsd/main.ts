import { once } from 'node:events';
import { hostname } from 'node:os';
import { isLab } from '../../lib/os/lab.js';
import { runDaemon, type Start } from '../../lib/os/processes/lifetime.js';
import { writeAll } from '../../lib/os/stdio.js';
import { systemClock } from '../../lib/os/time/clock.js';
import { type Certificate, selfSigned } from '../../lib/pcsd/certificate.js';
import type { Areas } from '../../lib/pcsd/exchange.js';
import { PATHS, type PcsdHost, PORT } from '../../lib/pcsd/host.js';
import { checkBySystem, LOGIN, runLogin } from '../../lib/pcsd/passwords.js';
import { systemHost } from '../../lib/pcsd/system.js';
import { versionText } from '../../lib/pcsd/version.js';
import { AREAS } from './areas.js';
import { PCSD_CAPABILITIES } from './capabilities.js';
import { LOCAL_SOCKET, serveLocalUsers } from './local-socket.js';
import { servePcsd } from './server.js';

/** The host's certificate, made when it is first needed. */
async function certificateOf(host: PcsdHost): Promise<Certificate> {
  const [certificate, key] = [host.read(PATHS.certificate), host.read(PATHS.key)];
  if (certificate && key) return { certificate: certificate.toString('utf8'), key: key.toString('utf8') };
  const made = await selfSigned(hostname(), host.now());
  host.write(PATHS.key, made.key, 0o600);
  host.write(PATHS.certificate, made.certificate, 0o600);
  return made;
}

const startWith =
  (others: () => Areas): Start =>
  async ({ log, port }) => {
    const { env } = process;
    const host = systemHost(env, systemClock.now, log);
    const areas = { ...AREAS, ...others() };
    const server = servePcsd(host, checkBySystem, await certificateOf(host), areas);
    server.listen(port ?? Number(env['PCSD_PORT'] || PORT), env['PCSD_BIND_ADDR'] || undefined);
    await once(server, 'listening');
    const local = isLab(env)
      ? undefined
      : await serveLocalUsers(LOCAL_SOCKET, host, areas).catch((error: Error) =>
          log('warning', `Cannot listen on ${LOCAL_SOCKET}, which Cockpit needs: ${error.message}`),
        );
    log('notice', 'pcsd is accepting connections');
    return () => {
      local?.close();
      server.closeAllConnections();
      server.close();
    };
  };

/** `pcsd`: hosts set each other up through it. @param others what it serves besides. @returns the exit status */
export async function runPcsd(args: readonly string[], others: () => Areas = () => ({})): Promise<number> {
  if (args[0] === LOGIN) return runLogin();
  if (!args.includes('--version')) return runDaemon('pcsd', args, startWith(others));
  writeAll(1, versionText(args.includes('--full'), PCSD_CAPABILITIES));
  return 0;
}
