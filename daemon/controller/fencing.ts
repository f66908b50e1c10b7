import { CibError } from '../../cib/result/error.js';
import { Element } from '../../cib/xml/element.js';
import type { FencingAction } from '../clients/fencer/fencer.js';
import type { Member } from '../clients/membership/membership.js';
import type { Emit } from './effects.js';
import { type ClusterNodes, nodeState } from './nodes.js';
import type { ControllerOptions } from './options.js';
import type { Sequel } from './transition/execution.js';
import type { GraphAction } from './transition/graph.js';

/** What has become of it, for the log. */
export function fencingText({ target, action, delegate, client, origin, state, reason }: FencingAction): string {
  const [was, how] = state === 'success' ? ['was', 'OK'] : ['was not', reason ?? 'Error'];
  if (action === 'on')
    return `${target} ${was} unfenced by ${delegate ?? 'the cluster'} at the request of ${client}@${origin}: ${how}`;
  return `Peer ${target} ${was} terminated (${action}) by ${delegate ?? 'the cluster'} on behalf of ${client}@${origin}: ${how}`;
}

interface FencingHost {
  readonly nodes: ClusterNodes;
  readonly options: ControllerOptions;
  readonly emit: Emit;
  unseen(): readonly Member[];
  /** Seconds since 1970. */
  time(): number;
}

/** Fencing as the coordinator has it done, and what its outcome means to the cluster. */
export class FencingOutcomes {
  /** Failures in a row, by the name of the node. */
  private readonly failures = new Map<string, number>();

  /** When the fencing of a node was asked for last, by name; seconds since 1970-01-01 UTC. */
  private readonly requested = new Map<string, number>();

  constructor(private readonly host: FencingHost) {}

  /** @param timeout milliseconds */
  request({ id, node, parameters }: GraphAction, timeout: number): void {
    const wanted = parameters['CRM_meta_stonith_action'];
    const action = wanted === 'off' || wanted === 'on' ? wanted : 'reboot';
    const target = node?.name ?? '';
    const delay = Number(parameters['CRM_meta_priority_fencing_delay'] ?? 0) * 1000 || 0;
    this.requested.set(target, this.host.time());
    const text = `Requesting fencing (${action}) targeting node ${target} | action=${id} timeout=${timeout}`;
    this.host.emit({ kind: 'log', level: 'notice', text });
    this.host.emit({ kind: 'fence', id, request: { target, action, timeout, delay } });
  }

  /** @returns what follows: a new attempt, unless there were too many */
  judge({ id, node, parameters }: GraphAction, result: FencingAction | CibError): Sequel {
    const target = node?.name ?? '';
    if (!(result instanceof CibError) && result.state === 'success') {
      this.failures.delete(target);
      if (result.action === 'on') this.markUnfenced(target, parameters);
      else {
        this.markDown(target);
        this.inviteIfBack(target);
      }
      return 'done';
    }
    const reason = (result instanceof CibError ? result.message : result.reason) ?? 'unknown reason';
    const text = `Fencing action ${id} for ${target} failed (${reason}): aborting transition`;
    this.host.emit({ kind: 'log', level: 'notice', text });
    const count = (this.failures.get(target) ?? 0) + 1;
    this.failures.set(target, count);
    if (count < this.host.options.fencingAttempts) return 'restart';
    const end = `Too many failures (${count}) to fence ${target}, giving up`;
    this.host.emit({ kind: 'log', level: 'warning', text: end });
    return 'wait';
  }

  /** How the CIB names a node: one of the cluster by its number, a remote node by its name. */
  idOf(name: string): string {
    const known = this.host.nodes.byName(name) ?? this.host.unseen().find((one) => one.name === name);
    return String(known?.id ?? name);
  }

  /** A node may boot and join before its switch has answered. It would then be taken for down for as long as it runs. */
  private inviteIfBack(name: string): void {
    const node = this.host.nodes.byName(name);
    if (node && node.online >= (this.requested.get(name) ?? Infinity))
      this.host.emit({ kind: 'send', message: { kind: 'invite', to: node.id } });
  }

  /** Unless the node has these attributes, the scheduler unfences it in every transition, and restarts what runs there. */
  private markUnfenced(node: string, parameters: GraphAction['parameters']): void {
    const updates = [
      { node, name: '#node-unfenced', value: String(this.host.time()) },
      { node, name: '#digests-all', value: parameters['CRM_meta_digests_all'] },
      { node, name: '#digests-secure', value: parameters['CRM_meta_digests_secure'] },
    ];
    this.host.emit({ kind: 'attributes', updates });
  }

  /** A node is certainly down: what it ran may run elsewhere. */
  markDown(name: string): void {
    this.failures.delete(name);
    const node = this.host.nodes.byName(name);
    if (node) Object.assign(node, { join: 'down', expected: 'down' });
    const id = this.idOf(name);
    const unseen = new Element('node_state', {
      id,
      uname: name,
      in_ccm: '0',
      crmd: '0',
      join: 'down',
      expected: 'down',
    });
    // A lost connection calls for fencing, and only this says that it was done.
    if (id === name) unseen.set('remote_node', 'true').set('node_fenced', String(this.host.time()));
    const input = node ? nodeState(node, 'update_node_state_after_fencing') : unseen;
    const state = { operation: 'modify', section: 'status', input, options: { canCreate: true } } as const;
    this.host.emit({ kind: 'write', request: state });
    const history = `/cib/status/node_state[@uname='${name}']/lrm`;
    this.host.emit({ kind: 'write', request: { operation: 'delete', xpath: history } });
    this.host.emit({ kind: 'forget-attributes', node: name });
  }
}
