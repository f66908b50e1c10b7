/** A bulk load of 100 MB, of which each replica receives 2 MB/s. */
import { execFileSync, spawnSync } from 'node:child_process';
import type { Test } from 'tap';
import type { DebianHosts } from '../../harness/debian/hosts.js';
import { eventually } from '../../harness/eventually.js';
import type { Site } from './table.js';

export interface BulkLoad {
  /** The server's ports for replication. */
  readonly ports: readonly number[];
  /** Scripts for the host that has the service's address. */
  readonly write: string;
  readonly remove: string;
}

/** A monitor has seen the load once a replica has received this much. */
const RECEIVED_BYTES = 40e6;

const tc = (words: string): string => execFileSync('tc', words.split(' '), { encoding: 'utf8' });

/** Limits what a host receives through its port of the switch, until it boots again. */
function throttle(host: string, ports: readonly number[]): void {
  tc(`qdisc add dev ${host} root handle 1: htb`);
  tc(`class add dev ${host} parent 1: classid 1:1 htb rate 2mbps`);
  for (const match of ports.flatMap((port) => [`sport ${port}`, `dport ${port}`]))
    tc(`filter add dev ${host} parent 1: protocol ip u32 match ip ${match} 0xffff flowid 1:1`);
}

const receivedBy = (host: string): number => Number(/Sent (\d+) bytes/.exec(tc(`-s class show dev ${host}`))?.[1]);

/** Resolves in the middle of the load. */
export async function beginLoad({ hosts, victim, survivor }: Site, { ports, write }: BulkLoad): Promise<void> {
  for (const host of hosts.names.filter((each) => each !== victim)) throttle(host, ports);
  void hosts.attempt(victim, write);
  await eventually('the load is under way', () => receivedBy(survivor) > RECEIVED_BYTES, 180_000);
}

/** A host that has booted again has no limit left to remove. */
export function endThrottling({ names }: DebianHosts): void {
  for (const host of names) spawnSync('tc', ['qdisc', 'del', 'dev', host, 'root']);
}

interface ActionEvent {
  readonly resource: string;
  readonly action: string;
  readonly took: number;
}

/** Asserts that no successful action in the hosts' event logs has used over half of its configured timeout. */
export async function assertTimeoutsAmple(t: Test, hosts: DebianHosts, host: string, since: number): Promise<void> {
  const operations = (await hosts.run(host, 'crm get operations')).split('\n').map((line) => line.split('\t'));
  const timeouts = new Map(
    operations.map(([resource, name, , , timeout]) => [`${name} of ${resource}`, Number(timeout)]),
  );
  const logs = await hosts.each((each) => hosts.run(each, 'cat /var/log/pacemaker/events.jsonl'));
  const events = logs.flatMap((log) =>
    log.split('\n').flatMap((line) => (/^\{.*\}$/.test(line) ? JSON.parse(line) : [])),
  );
  const actions: ActionEvent[] = events.filter(
    ({ kind, failed, time }) => kind === 'action' && !failed && new Date(time).getTime() >= since,
  );
  const uses = actions
    .map(({ resource, action, took }) => ({ what: `${action} of ${resource}`, took }))
    .flatMap(({ what, took }) =>
      timeouts.has(what) ? { what, took, share: took / (timeouts.get(what) as number) } : [],
    )
    .sort((a, b) => b.share - a.share);
  const [worst] = uses;
  t.comment(`the tightest timeout of ${t.name}: ${worst?.what} took ${worst?.took} ms`);
  t.ok(worst && worst.share <= 0.5, 'no action uses over half of its timeout', { uses: uses.slice(0, 5) });
}
