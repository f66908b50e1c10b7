import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { servePcsd } from '../../daemon/pcsd/server.js';
import { selfSigned } from '../../lib/pcsd/certificate.js';
import { PATHS, type PcsdHost } from '../../lib/pcsd/host.js';
import { type FakeHost, NOW } from './pcsd-host.js';

const TOKEN = 'hacluster-token';

interface Served {
  /** Makes the hosts known to `pcs` as n1, n2 … */
  readonly env: Readonly<Record<string, string>>;
  /** Their addresses, as `pcs host auth` takes them. */
  readonly words: readonly string[];
  end(): void;
}

/**
 * A pcsd for each host, on loopback.
 * @param directory for files of the test
 */
export async function serveHosts(hosts: readonly FakeHost[], directory: string): Promise<Served> {
  const certificate = await selfSigned('host', NOW);
  const servers = hosts.map((host) => {
    host.files.set(PATHS.tokens, JSON.stringify([{ token: TOKEN, username: 'hacluster', creation_date: '' }]));
    return servePcsd(host as PcsdHost, async () => false, certificate);
  });
  const ports = servers.map(async (server) => {
    server.listen(0, '127.0.0.1');
    await once(server, 'listening');
    return (server.address() as AddressInfo).port;
  });
  const known = (await Promise.all(ports)).map((port, at) => {
    return [`n${at + 1}`, { dest_list: [{ addr: '127.0.0.1', port }], token: TOKEN }] as const;
  });
  const file = join(directory, 'known-hosts');
  writeFileSync(file, JSON.stringify({ format_version: 1, data_version: 1, known_hosts: Object.fromEntries(known) }));
  return {
    env: { PCS_SETTINGS_pcsd_known_hosts_location: file },
    words: known.map(
      ([
        name,
        {
          dest_list: [{ addr, port }],
        },
      ]) => `${name} addr=${addr}:${port}`,
    ),
    end() {
      for (const server of servers) {
        server.closeAllConnections();
        server.close();
      }
    },
  };
}
