/** The hosts' network: a bridge in the test's network namespace, with a port named after each host. */
import { execFileSync } from 'node:child_process';

const NETWORK = '192.168.1';
/** The test's own address on the hosts' network. It is also their default gateway and their power switch. */
export const GATEWAY = `${NETWORK}.254`;

export const ip = (words: string): string => execFileSync('ip', words.split(' '), { encoding: 'utf8' });
const numberOf = (host: string): string => host.slice('node'.length);
export const macOf = (host: string): string => `02:00:00:00:00:${numberOf(host).padStart(2, '0')}`;
export const addressOf = (host: string): string => `${NETWORK}.${numberOf(host)}`;

/** An nft script that replaces a table with one that drops the IPv4 packets of some hosts. */
export function dropScript(table: string, hook: string, senders: readonly string[], condition = ''): string {
  const rules = senders.map((sender) => `${condition} ether saddr ${macOf(sender)} drop;`).join(' ');
  const chain = `chain cut { type filter hook ${hook} priority -500; ${rules} }`;
  return `add table ${table}; delete table ${table}; table ${table} { ${chain}; }`;
}
