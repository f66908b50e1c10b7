import { CibError } from '../../cib/result/error.js';
import { HostError, reasonOn } from '../../daemon/host/processes/host-error.js';

/** What came of a task on a node. */
export type NodeResult<Value> = { readonly node: string } & (
  | { readonly ok: true; readonly value: Value }
  | { readonly ok: false; readonly error: CibError }
);

/** Do something on several nodes at once; that it fails on one is no hindrance for the others. */
export function onEach<Value>(
  nodes: readonly string[],
  task: (node: string) => Promise<Value>,
): Promise<NodeResult<Value>[]> {
  return Promise.all(
    nodes.map(async (node): Promise<NodeResult<Value>> => {
      try {
        return { node, ok: true, value: await task(node) };
      } catch (error) {
        if (!(error instanceof CibError)) throw error;
        return { node, ok: false, error };
      }
    }),
  );
}

/** The error's text, which names the node. */
export const nodeError = (node: string, error: CibError): string => `${node}: ${reasonOn(node, error)}`;

/** @throws CibError the first fault, with the name of its node */
export async function everywhere(nodes: readonly string[], task: (node: string) => Promise<unknown>): Promise<void> {
  for (const result of await onEach(nodes, task))
    if (!result.ok) throw new HostError(result.error.code, result.node, reasonOn(result.node, result.error));
}
