/**
 * Reads and changes the cluster by running commands on an online node. So the local node can be stopped, the
 * patch can replace the cluster stack, and the stack can be Pacemaker.
 */

import type { Cluster } from '../../cib/cluster/model/cluster.js';
import { CibError, ignoreCibError } from '../../cib/result/error.js';
import { Element } from '../../cib/xml/element.js';
import { parseXml } from '../../cib/xml/parse.js';
import { serialize } from '../../cib/xml/serialize.js';
import type { CibClient, LiveClient } from '../clients/cib/client.js';
import { documentClient } from '../clients/cib/document.js';
import { essentialMembers, type VotingMember } from '../corosync/tally.js';
import { scheduleConfigured } from '../editing/impact.js';
import { waitUntil } from '../hosts/driver.js';
import { namesInConfiguration } from '../hosts/members.js';
import { viewOf } from '../hosts/quorum.js';
import type { Host } from '../hosts/runner.js';
import { runOrThrow, type Setup } from '../hosts/setup.js';
import { membersOf } from '../protection/protection.js';
import { type PatchRecord, RECORD, recordXml } from './record.js';

/** Nodes by their part in Corosync's quorum. */
export interface Votes {
  readonly present: readonly string[];
  /** Quorum depends on each of them. */
  readonly essential: readonly string[];
  /** They lack the quorum device's vote, while others have it. */
  readonly withoutDeviceVote: readonly string[];
}

const ELECTION_TIMEOUT_MS = 120_000;

export class ClusterAccess {
  /** The node that answered the last query; initially the local node. */
  private contactNode: Host;
  private members: readonly string[];

  constructor(private readonly setup: Setup) {
    this.members = namesInConfiguration(setup.context);
  }

  /**
   * Prefers a node with quorum, since one that has just started may have an old CIB.
   * @returns undefined if no node has a DC
   */
  async read(): Promise<Cluster | undefined> {
    let best: { host: Host; cib: Element } | undefined;
    for (const host of new Set([this.contactNode, ...this.members])) {
      const cib = await runOrThrow(this.setup, host, ['cibadmin', '--query'])
        .then((text) => parseXml(text))
        .catch(ignoreCibError);
      if (!cib?.get('dc-uuid')) continue;
      const isQuorate = ['1', 'true'].includes(cib.get('have-quorum') ?? '');
      if (isQuorate || !best) best = { host, cib };
      if (isQuorate) break;
    }
    if (!best) return undefined;
    const cluster = await scheduleConfigured(best.cib, this.setup.context.now().getTime());
    this.contactNode = best.host;
    this.members = membersOf(cluster).map(({ name }) => name);
    return cluster;
  }

  /** A client for queries that survives the stop of any node. It has no notifications, so a wait polls it. */
  client(): LiveClient {
    const current = async (): Promise<CibClient> => {
      let cluster: Cluster | undefined;
      await waitUntil(
        this.setup,
        async () => ((cluster = await this.read()) ? undefined : 'no node has a DC'),
        ELECTION_TIMEOUT_MS,
      );
      return documentClient((cluster as Cluster).cib, this.setup.context.now().getTime());
    };
    return {
      backend: 'live',
      location: 'cibadmin',
      readsWholeCib: true,
      call: async (request) => (await current()).call(request),
      queryText: async (request) => (await current()).queryText(request),
      subscribe: async () => () => {},
      onClosed() {},
      history: async () => [],
      close: async () => {},
    };
  }

  /** @throws CibError unless Corosync runs on the host, by default the one that answered last */
  async votes(cluster: Cluster, host: Host = this.contactNode): Promise<Votes> {
    const view = await viewOf(this.setup, host ?? this.setup.context.host);
    if (!view) throw new CibError('ENOTCONN', 'Corosync does not report the votes');
    const names = (members: readonly VotingMember[]): string[] =>
      membersOf(cluster).flatMap((node) => (members.some(({ id }) => id === Number(node.id)) ? node.name : []));
    const lacking = view.members.filter(({ hasDeviceVote }) => !hasDeviceVote);
    return {
      present: names(view.members),
      essential: names(essentialMembers(view)),
      withoutDeviceVote: lacking.length < view.members.length ? names(lacking) : [],
    };
  }

  async save(record: PatchRecord): Promise<void> {
    await this.change('--modify', 'crm_config', new Element('crm_config', {}, [recordXml(record)]));
  }

  async removeRecord(): Promise<void> {
    const xml = serialize(new Element('cluster_property_set', { id: RECORD }));
    await this.run('cibadmin', '--delete', '--scope', 'crm_config', '--xml-text', xml);
  }

  async changeConstraints(change: '--create' | '--delete', constraints: readonly Element[]): Promise<void> {
    for (const constraint of constraints) await this.change(change, 'constraints', constraint);
  }

  /** @param value null deletes the attribute */
  async setStandby(node: string, lifetime: 'forever' | 'reboot', value: string | null): Promise<void> {
    const attribute = [`--node=${node}`, `--lifetime=${lifetime}`, '--name=standby'];
    await this.run('crm_attribute', ...attribute, value ? `--update=${value}` : '--delete');
  }

  /** @param role null deletes the meta attribute */
  async setTargetRole(resource: string, role: string | null): Promise<void> {
    const change = role
      ? ['--set-parameter=target-role', `--parameter-value=${role}`]
      : ['--delete-parameter=target-role'];
    // --force keeps it from changing the group that the resource may be in.
    await this.run('crm_resource', `--resource=${resource}`, '--meta', '--force', ...change);
  }

  private run(...argv: readonly string[]): Promise<string> {
    return runOrThrow(this.setup, this.contactNode, argv);
  }

  private change(option: string, scope: string, xml: Element): Promise<string> {
    const argv = ['cibadmin', option, '--scope', scope, '--xml-pipe'];
    return runOrThrow(this.setup, this.contactNode, argv, serialize(xml));
  }
}
