import { CibError } from '../../cib/result/error.js';
import { HostError, reasonOn } from '../os/processes/host-error.js';

/** The result of a task on one node. */
export type NodeResult<Value> = { readonly node: string } & (
  | { readonly ok: true; readonly value: Value }
  | { readonly ok: false; readonly error: CibError }
);

/** Runs a task on the nodes in parallel. A failure on one node does not affect the others. */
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

/** @throws CibError the first error, with the name of its node */
export async function everywhere(nodes: readonly string[], task: (node: string) => Promise<unknown>): Promise<void> {
  for (const result of await onEach(nodes, task))
    if (!result.ok)
      throw new HostError(result.error.code, result.node, reasonOn(result.node, result.error), result.error.details);
}

/** Undefined if the host cannot be reached. */
export async function ifReachable<Value>(request: Promise<Value>): Promise<Value | undefined> {
  try {
    return await request;
  } catch (error) {
    if (isUnreachable(error)) return undefined;
    throw error;
  }
}

export const isUnreachable = (error: unknown): boolean => error instanceof HostError && error.code === 'ENOTCONN';

/**
 * The nodes for which a test holds.
 * @throws CibError as `everywhere`
 */
export async function nodesWhere(
  nodes: readonly string[],
  test: (node: string) => Promise<boolean | undefined>,
): Promise<string[]> {
  const found = new Set<string>();
  await everywhere(nodes, async (node) => (await test(node)) && found.add(node));
  return nodes.filter((node) => found.has(node));
}
