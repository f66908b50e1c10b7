/** Requests to control the cluster services may name another node (`name`) or all nodes (`all=1`). */

import { isHostName, ownNameIn } from '../../clients/node/own-name.js';
import { COMPONENTS } from '../../corosync/stack.js';
import { SUPERUSER } from '../access.js';
import { configurationOf, nodeNamesOf } from '../cluster.js';
import type { HttpResponse } from '../exchange.js';
import type { PcsdHost, ProgramResult } from '../host.js';
import { type Form, ok, type Route, refused } from './route.js';

type Verb = 'start' | 'stop' | 'enable' | 'disable' | 'destroy';

function targetsOnlyThisNode(form: Form, host: PcsdHost): boolean {
  if (form.get('all') === '1' && nodeNamesOf(host).length !== 1) return false;
  const name = form.get('name');
  return name === undefined || isHostName(name) || name === (host.labNode ?? ownNameIn(configurationOf(host)));
}

function stopOptions(form: Form): string[] {
  const components = COMPONENTS.filter((each) => each === form.get('component')?.toLowerCase());
  return [...components, ...(form.has('force') ? ['force'] : [])].map((name) => `--${name}`);
}

const responseOf = ({ status, output }: ProgramResult): HttpResponse => (status === 0 ? ok(output) : refused(output));

/** Runs the action on this node, or forwards the request through `pcs`, which orders the steps and checks quorum. */
export const forwardable =
  (verb: Verb, action: (host: PcsdHost, form: Form) => Promise<ProgramResult>): Route['run'] =>
  async (form, host, user) => {
    if (targetsOnlyThisNode(form, host)) return responseOf(await action(host, form));
    const name = form.get('name');
    if (name !== undefined && !nodeNamesOf(host).includes(name)) return refused('Unknown node name');
    // Upstream's pcsd ignores the name here, and destroys the wrong node.
    if (name !== undefined && verb === 'destroy')
      return refused(`Send cluster_destroy to ${name} itself, without 'name'`);
    const options = [...(form.get('all') === '1' ? ['--all'] : []), ...(verb === 'stop' ? stopOptions(form) : [])];
    const args = [...options, '--', 'cluster', verb, ...(name === undefined ? [] : [name])];
    return responseOf(await host.run('pcs', args, user.name === SUPERUSER ? {} : { caller: user }));
  };
