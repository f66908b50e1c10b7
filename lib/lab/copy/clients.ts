/** Short-lived connections to the daemons of a lab's node. */

import type { Request } from '../../../cib/operations/request.js';
import type { Element } from '../../../cib/xml/element.js';
import { connectAttributes } from '../../clients/attributes/live.js';
import { openLive } from '../../clients/cib/live.js';
import { withClient } from '../../clients/with-client.js';
import type { Lab } from '../lab.js';

export function withDaemon<Client extends { close(): unknown }, Result>(
  lab: Lab,
  node: string,
  connect: (env: { METRONOME_DIR: string }, program: string) => Promise<Client>,
  use: (client: Client) => Promise<Result>,
): Promise<Result> {
  return withClient(connect({ METRONOME_DIR: lab.layout.nodeDirectory(node) }, 'crm'), use);
}

export const callCib = (lab: Lab, node: string, request: Request): Promise<Element | undefined> =>
  withDaemon(lab, node, openLive, async (client) => (await client.call(request)).output);

/** @param attributes transient attributes, by node */
export async function setAttributes(
  lab: Lab,
  via: string,
  attributes: Readonly<Record<string, Readonly<Record<string, string>>>>,
): Promise<void> {
  const { nodes } = lab;
  const updates = Object.entries(attributes).flatMap(([node, values]) =>
    Object.entries(values).map(([name, value]) => ({ node, name, value, remote: !nodes.includes(node) })),
  );
  if (updates.length > 0) await withDaemon(lab, via, connectAttributes, (client) => client.update(updates, 'cluster'));
}
