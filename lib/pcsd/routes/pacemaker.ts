import { EXIT } from '../../../cib/result/codes.js';
import { CIB_FILE } from '../../../cib/store/disk.js';
import { xpathLiteral } from '../../../cib/xpath/literal.js';
import { SUPERUSER, type User } from '../access.js';
import type { HttpResponse } from '../exchange.js';
import { BadRequest, result } from '../files.js';
import { PATHS, type PcsdHost, type ProgramResult } from '../host.js';
import { dataOf, type Form, json, ok, type Routes, refused, runPcs } from './route.js';

/** Routes for Pacemaker's status and for node removal. */

async function clusterStatus(form: Form, host: PcsdHost, user: User): Promise<HttpResponse> {
  const { hide_inactive_resources: isShort, verbose } = dataOf(form);
  const options = [...(isShort === true ? ['--hide-inactive'] : []), ...(verbose === true ? ['--full'] : [])];
  const { status, output } = await runPcs(host, user, ['status', ...options]);
  return json(status === 0 ? { status: 'success', data: output } : { status: 'error', status_msg: output, data: null });
}

/** This node's status, which `pcs cluster start --wait` polls. */
async function pacemakerStatus(host: PcsdHost): Promise<HttpResponse> {
  const { status, output, stdout = output } = await host.run('crm_node', ['--name']);
  const name = stdout.trim();
  if (status !== 0) return json({ offline: true });
  const monitor = await host.run('crm_mon', ['--one-shot', '--output-as=xml']);
  const { parseXml } = await import('../../../cib/xml/parse.js');
  const nodes =
    monitor.status === 0
      ? (parseXml(monitor.stdout ?? monitor.output)
          .child('nodes')
          ?.elements('node') ?? [])
      : [];
  const node = nodes.find((each) => each.get('name') === name);
  if (!node) return json({ offline: true });
  const flags = [
    'online',
    'standby',
    'standby_onfail',
    'maintenance',
    'pending',
    'unclean',
    'shutdown',
    'expected_up',
    'is_dc',
  ];
  const states = Object.fromEntries(flags.map((flag) => [flag, node.get(flag) === 'true']));
  return json({
    id: node.id,
    name,
    type: node.get('type'),
    resources_running: Number(node.get('resources_running')),
    ...states,
  });
}

/** On a stopped node, edits the CIB file. A daemon that is starting or stopping would overwrite that. */
async function removeNode(host: PcsdHost, name: string): Promise<ProgramResult> {
  const purged = await host.run('crm_node', ['--force', '--remove', name]);
  if (purged.status !== EXIT.DISCONNECT.number) return purged;
  if (await (host.needsStop?.('pacemaker') ?? (await host.state('pacemaker')).running)) return purged;
  const xpath = `/cib/configuration/nodes/node[@uname=${xpathLiteral(name)}]`;
  return host.run('cibadmin', ['--delete-all', '--force', `--xpath=${xpath}`], {
    cibFile: `${PATHS.state}/${CIB_FILE}`,
  });
}

/** Purges removed nodes from the CIB and the daemons' caches. */
async function removeNodes(form: Form, host: PcsdHost): Promise<HttpResponse> {
  const { node_list: names } = dataOf(form);
  if (!Array.isArray(names) || names.some((name) => typeof name !== 'string' || !/^[^-]/.test(name))) {
    throw new BadRequest("node_list should be 'Array'");
  }
  for (const name of names) {
    const { status, output } = await removeNode(host, name);
    if (status !== 0) return json(result('failed', output.trim()));
  }
  return json(result('success'));
}

/** This node's part of `crm cluster health`. It queries fence devices, and crm refuses a user whom ACLs restrict. */
async function healthFacts(form: Form, host: PcsdHost, { name }: User): Promise<HttpResponse> {
  const node = form.get('node') ?? '';
  if (!/^\w[\w.:-]*$/.test(node)) throw new BadRequest("'node' must be a node name");
  const args = ['cluster', 'health', `--facts=${node}`, ...(form.get('drill') ? ['--drill'] : [])];
  const { status, output, stdout } = await host.run('crm', args, name === SUPERUSER ? {} : { user: name });
  return status === 0 ? ok(stdout ?? output) : refused(output);
}

export const PACEMAKER_ROUTES: Routes = {
  cluster_status_plaintext: { needs: 'read', run: clusterStatus },
  health_facts: { needs: 'write', run: healthFacts },
  pacemaker_node_status: { needs: 'read', run: (_, host) => pacemakerStatus(host) },
  remove_nodes_from_cib: { needs: 'write', run: removeNodes },
};
