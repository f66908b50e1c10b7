import { configuredPrimitives, guestSettings } from '../../../cib/view/view.js';
import type { Element } from '../../../cib/xml/element.js';
import type { Agent } from '../agents/agent.js';
import type { PcsContext } from '../cli/context.js';
import { findElement } from '../editing/elements.js';

/**
 * Checks for resources that define remote and guest nodes. They should be created with `pcs cluster node`, which also
 * sets up the host.
 */

/** Names of nodes, and the addresses at which they are reached. */
interface KnownNodes {
  readonly names: ReadonlySet<string>;
  readonly addresses: ReadonlySet<string>;
}

export async function knownNodes(context: PcsContext, cib: Element): Promise<KnownNodes> {
  const names = new Set<string>();
  const addresses = new Set<string>();
  for (const primitive of configuredPrimitives(cib)) {
    const { id, guestNode, element } = primitive;
    if (primitive.isRemoteConnection) {
      names.add(id);
      addresses.add(primitive.parameters.usual('server') || id);
    } else if (guestNode !== undefined) {
      names.add(guestNode);
      addresses.add(guestSettings(element).get('remote-addr') || guestNode);
    }
  }
  if (context.isAboutCluster) {
    const { membersOf } = await import('../corosync/facts.js');
    const { hasConfiguration, readCorosync } = await import('../corosync/file.js');
    for (const { name, addresses: own } of hasConfiguration(context) ? membersOf(readCorosync(context)) : []) {
      if (name !== undefined) names.add(name);
      for (const address of own.values()) addresses.add(address);
    }
  }
  return { names, addresses };
}

/** Report a new resource that needs `pcs cluster node add-remote` or `add-guest`. */
export async function checkRemote(
  context: PcsContext,
  cib: Element,
  id: string,
  agent: Agent,
  {
    parameters,
    meta,
  }: { readonly parameters: ReadonlyMap<string, string>; readonly meta: ReadonlyMap<string, string> },
): Promise<void> {
  const isRemote = agent.fullName === 'ocf:pacemaker:remote';
  if (!isRemote && !meta.has('remote-node')) return;
  const { reports } = context;
  const nodes = await knownNodes(context, cib);
  if (isRemote) {
    reports.forceableError(
      "this command is not sufficient for creating a remote connection, use 'pcs cluster node add-remote'",
    );
    checkAddress(context, nodes, parameters.get('server') ?? id);
  }
  if (meta.has('remote-node')) checkGuest(context, cib, nodes, meta);
  reports.check();
}

function checkAddress({ reports }: PcsContext, { addresses }: KnownNodes, address: string): void {
  if (!addresses.has(address)) return;
  reports.error(`Node address '${address}' is already used by existing nodes; please, use other address`);
}

/** Report a change that creates a guest node or, with an empty name, removes one. */
export function checkGuest(
  context: PcsContext,
  cib: Element,
  nodes: KnownNodes,
  meta: ReadonlyMap<string, string>,
  changing = false,
): void {
  const name = meta.get('remote-node') ?? '';
  const address = meta.get('remote-addr');
  context.reports.forceableError(
    changing && name === ''
      ? "this command is not sufficient for removing a guest node, use 'pcs cluster node remove-guest'"
      : "this command is not sufficient for creating a guest node, use 'pcs cluster node add-guest'",
  );
  checkGuestConflicts(context, cib, nodes, name, address);
}

export function checkGuestConflicts(
  context: PcsContext,
  cib: Element,
  nodes: KnownNodes,
  name: string,
  address: string | undefined,
): void {
  if (findElement(cib, name) || nodes.names.has(name) || (address === undefined && nodes.addresses.has(name))) {
    context.reports.error(
      `Cannot set name of the guest node to '${name}' because that ID already exists in the cluster configuration.`,
    );
  }
  if (address !== undefined) checkAddress(context, nodes, address);
}
