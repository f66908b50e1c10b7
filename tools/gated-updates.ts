/** Plays a user's updates of transient node attributes before the attribute manager gets them. */
import { posixPattern } from '../cib/posix/pattern.js';
import { ignoreCibError } from '../cib/result/error.js';
import { transientAttributes } from '../cib/view/view.js';
import type { AttributeUpdate } from '../lib/clients/attributes/attributes.js';
import type { CibClient } from '../lib/clients/cib/client.js';
import { queryCib } from '../lib/clients/cib/find.js';
import { isSameName } from '../lib/clients/membership/registry.js';
import type { Context } from '../lib/command/context.js';
import { controllerNodeName } from '../lib/command/daemons.js';
import { refuseHarms } from '../lib/editing/checks.js';
import { setTransient } from '../lib/editing/operations.js';

/** @throws CibError if the updates would do harm */
export async function refuseUpdates(
  client: CibClient,
  updates: readonly AttributeUpdate[],
  context: Context,
): Promise<void> {
  const base = await queryCib(client).catch(ignoreCibError);
  if (!base) return;
  let cib = base;
  for (const { name, pattern, value, node: given, changes, private: isPrivate } of updates) {
    const node = (given === 'localhost' ? undefined : given) ?? (await controllerNodeName(context)) ?? '';
    const states = base.child('status')?.elements('node_state');
    const state = states?.find((each) => each.id === node || isSameName(each.get('uname') ?? '', node));
    if (!state || isPrivate || changes === 'dampening') continue;
    const matching = (each: string): boolean => posixPattern(name)?.test(each) === true;
    const names = pattern ? transientAttributes(state).names().filter(matching) : [name];
    const values = new Map(names.map((each) => [each, value]));
    cib = setTransient(cib, { id: state.id ?? '', name: node, remote: false }, values, undefined, []).cib;
  }
  await refuseHarms(client, { base, cib }, context.env, context.now());
}
