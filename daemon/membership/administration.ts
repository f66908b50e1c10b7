import { CibError } from '../../cib/result/error.js';
import {
  type Administration,
  type GroupProcess,
  IGNORED_NODES,
  type Link,
  type MapName,
  type MapType,
  type MapValue,
  type QuorumFlag,
  type QuorumStatus,
  type Votes,
} from '../../lib/clients/membership/administration.js';
import {
  type AdministrativeRequest,
  isAdministrativeCall,
} from '../../lib/clients/membership/embedded-administration.js';
import type { Configuration } from './configuration.js';
import type { EngineEvent } from './core.js';
import type { Process } from './groups.js';
import type { Quorum, QuorumOptions } from './quorum.js';
import { expectVotes } from './quorum.js';
import { CANCEL_WAIT_KEY, runtimeKeys } from './runtime-keys.js';

/** The engine state and operations that administrative calls need. */
export interface Administered {
  readonly configuration: Configuration;
  readonly quorum: Quorum;
  readonly processes: readonly Process[];
  /** The keys and values of corosync.conf. */
  readonly map: ReadonlyMap<string, string>;
  post(event: EngineEvent): void;
  /** Drop all further packets from these nodes. */
  ignore(nodes: readonly number[]): void;
  /** Settles at the next view. */
  changed(): Promise<void>;
}

const FLAGS: readonly (readonly [keyof QuorumOptions, QuorumFlag])[] = [
  ['waitForAll', 'WaitForAll'],
  ['lastManStanding', 'LastManStanding'],
  ['autoTieBreaker', 'AutoTieBreaker'],
  ['allowDownscale', 'AllowDownscale'],
];

/** Corosync stores most numeric settings as u32. */
const isNumber = (key: string, value: string): boolean => /^\d+$/.test(value) && !/(?:_addr|name|logfile)$/.test(key);

/** The embedded engine's implementation of `Administration`. */
export class EngineAdministration implements Omit<Administration, 'self' | 'close'> {
  /** Keys changed at runtime; undefined marks a deleted key. */
  private readonly overlay = new Map<string, MapValue | undefined>();

  constructor(private readonly engine: Administered) {}

  /** @throws CibError */
  request({ call, args }: AdministrativeRequest): unknown {
    if (call === 'self') return this.engine.configuration.self.id;
    if (!isAdministrativeCall(call) || !Array.isArray(args)) throw new CibError('EPROTO', 'unknown request');
    return (this[call] as (...args: unknown[]) => unknown)(...args);
  }

  async quorum(): Promise<QuorumStatus> {
    const { quorate, partition } = this.engine.quorum;
    const { members, sequence } = partition;
    return { quorate, ring: { representative: Math.min(...members), sequence }, members };
  }

  changed(): Promise<void> {
    return this.engine.changed();
  }

  async votes(node: number): Promise<Votes | undefined> {
    const { configuration, quorum } = this.engine;
    const { quorum: options } = configuration.engine;
    const known = configuration.nodes.find(({ id }) => id === node);
    if (!known) return undefined;
    const { expectedVotes, totalVotes, quorate } = quorum;
    const flags: QuorumFlag[] = [
      ...(options.twoNode ? (['2Node'] as const) : []),
      ...(quorate ? (['Quorate'] as const) : []),
      ...FLAGS.filter(([option]) => options[option]).map(([, name]) => name),
    ];
    return {
      votes: known.votes,
      expected: expectedVotes,
      highestExpected: expectedVotes,
      total: totalVotes,
      quorum: quorum.quorum,
      flags,
    };
  }

  async setVotes(): Promise<void> {
    throw new CibError('ENOTSUP', 'the embedded engine reads votes from corosync.conf: set quorum_votes and reload');
  }

  async expectVotes(votes: number): Promise<void> {
    const { configuration, quorum } = this.engine;
    const expected = Number(votes);
    const invalid = (reason: string) => new CibError('EINVAL', `Unable to set expected votes to ${votes}: ${reason}`);
    if (!(expected >= quorum.totalVotes)) throw invalid(`the members already have ${quorum.totalVotes}`);
    if (quorum.quorate && !expectVotes(configuration.engine.quorum, quorum, expected).quorate) {
      throw invalid('the cluster would lose quorum');
    }
    this.engine.post({ kind: 'expect', votes: expected });
  }

  async forgetDevice(): Promise<void> {
    this.engine.post({ kind: 'device', votes: false });
  }

  async addresses(node: number): Promise<string[]> {
    return [this.nodeOf(node).address];
  }

  async links(node: number): Promise<Link[]> {
    const { configuration, quorum } = this.engine;
    const connected = quorum.partition.members.includes(node);
    const { address: destination } = this.nodeOf(node);
    const mtu = configuration.engine.totem.payload;
    return [{ number: 0, connected, mtu, source: configuration.self.address, destination }];
  }

  async groups(): Promise<GroupProcess[]> {
    return this.engine.processes
      .map(({ group, pid, node }) => ({ group, pid, node }))
      .sort((a, b) => a.group.localeCompare(b.group));
  }

  async keys(prefix: string, map?: MapName): Promise<string[]> {
    if (map === 'stats') return [];
    const keys = new Set([...this.engine.map.keys(), ...this.overlay.keys(), ...this.runtime.keys()]);
    const found = [...keys].filter((key) => key.startsWith(prefix) && this.valueOf(key));
    return found.sort();
  }

  async get(key: string): Promise<MapValue | undefined> {
    return this.valueOf(key);
  }

  async set(key: string, value: MapValue, map?: MapName): Promise<void> {
    // This engine keeps no statistics, so there are none to clear.
    if (map === 'stats') return;
    if (this.runtime.has(key)) throw new CibError('EACCES', `Key ${key} is read-only`);
    if (key === CANCEL_WAIT_KEY && Number(value.value) > 0) {
      this.engine.post({ kind: 'expect', votes: this.engine.quorum.expectedVotes, cancelsWait: true });
      return this.set(key, { ...value, value: '0' });
    }
    this.overlay.set(key, value);
    if (key === IGNORED_NODES) this.engine.ignore(value.value.split(' ').filter(Boolean).map(Number));
  }

  async delete(key: string): Promise<void> {
    if (this.runtime.has(key)) throw new CibError('EACCES', `Key ${key} is read-only`);
    if (!this.valueOf(key)) throw new CibError('ENXIO', `Can't delete key ${key}. Error CS_ERR_NOT_EXIST`);
    this.overlay.set(key, undefined);
  }

  async reload(): Promise<undefined> {
    this.engine.post({ kind: 'reload' });
  }

  /** The log detects rotation automatically. */
  async reopenLogs(): Promise<void> {}

  async kill(node: number): Promise<void> {
    this.engine.post({ kind: 'kill', node: this.nodeOf(node).id });
  }

  /** Never replies. The caller waits for the disconnect, so that a restart cannot find this process still running. */
  shutDown(): Promise<void> {
    this.engine.post({ kind: 'shutdown' });
    return new Promise(() => {});
  }

  private get runtime(): ReadonlyMap<string, MapValue> {
    return runtimeKeys(this.engine.configuration, this.engine.quorum);
  }

  private nodeOf(id: number) {
    const node = this.engine.configuration.nodes.find((one) => one.id === id);
    if (!node) throw new CibError('ENXIO', `Could not get node address for nodeid ${id}`);
    return node;
  }

  private valueOf(key: string): MapValue | undefined {
    if (this.overlay.has(key)) return this.overlay.get(key);
    const value = this.engine.map.get(key);
    if (value === undefined) return this.runtime.get(key);
    const type: MapType = isNumber(key, value) ? 'u32' : 'str';
    return { type, value };
  }
}
