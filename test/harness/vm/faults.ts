import { execFileSync } from 'node:child_process';
import type { DebianHosts } from '../debian/hosts.js';
import { addressOf } from '../debian/network.js';
import { PORT } from '../debian/power-switch.js';

/**
 * Drops the packets on the hosts' network that match an nft expression.
 * @returns what ends that
 */
export function dropPackets(match: string): () => void {
  execFileSync('nft', [
    `table bridge fault { chain lose { type filter hook prerouting priority 0; ${match} drop; }; }`,
  ]);
  return () => execFileSync('nft', ['delete table bridge fault']);
}

/**
 * Cuts a host off from its peers and from the fence device. Clients still reach it.
 * @returns what ends that
 */
export function isolate(hosts: DebianHosts, host: string): () => void {
  const restore = dropPackets(`ip saddr ${addressOf(host)} tcp dport ${PORT}`);
  hosts.cut(host);
  return () => {
    restore();
    hosts.heal();
  };
}

/**
 * Keeps the fence device from acting and replying.
 * @returns what lets it go on
 */
export function holdFencing(hosts: DebianHosts): () => void {
  let release = (): void => {};
  hosts.fencingAllowed = new Promise((resolve) => {
    release = resolve;
  });
  return release;
}
