/** The changes of pcs-web-ui, requested as its Cockpit plugin does. */
import t from 'tap';
import { formCluster, installPackage } from '../../harness/debian/cluster.js';
import { type DebianHosts, withDebianHosts } from '../../harness/debian/hosts.js';
import { runStages, type Stage } from '../../harness/debian/scenario.js';

const CURL = "curl -s -w ' %{http_code}' --unix-socket /run/pcsd.socket -H 'X-Requested-With: XMLHttpRequest' -d @-";
const SETTINGS = '/var/lib/pcsd/pcs_settings.conf';
const READ_ONLY = { permissions: { local_cluster: [{ type: 'user', name: 'alice', allow: ['read'] }] } };
const CONFIGURATION = `primitive site ocf:metronome:Dummy params delay=0 op monitor interval=1s
primitive spare stonith:fence_power
location home site 1: node1
rsc_defaults resource-stickiness=100
role reader read xpath:/cib
acl_target alice reader
commit`;
const MOVE = 'api/v1/resource-move-autoclean';
const FAIL_COUNT = 'crm_failcount -r site -N node1 -G';

const REQUESTS = {
  resource_cleanup: 'resource=site',
  resource_refresh: 'resource=site&strict=1',
  update_resource: 'resource_id=site&_res_paramne_delay=&_res_paramne_state=%2Frun%2Fa%3Db',
  update_fence_device: 'resource_id=spare&_res_paramne_pcmk_host_list=node1%20node2',
  add_meta_attr_remote: 'res_id=site&key=priority&value=5',
  [MOVE]: '{"resource_id":"site","node":"node2"}',
  remove_resource: 'no_error_if_not_exists=true&resid-site=true',
};
type Path = keyof typeof REQUESTS;
const PATHS = Object.keys(REQUESTS) as Path[];

const send = (hosts: DebianHosts, path: Path, body = REQUESTS[path]): Promise<string> =>
  hosts.run('node1', `runuser -u alice -- ${CURL} localhost/managec/hacluster/${path}`, body);

const stateOf = (hosts: DebianHosts): Promise<string> => hosts.run('node1', `crm configure show; ${FAIL_COUNT}`);

const STAGES: Record<string, Stage> = {
  async "pcsd's permissions and the ACLs apply"(t, hosts) {
    await installPackage(hosts);
    await formCluster(hosts);
    await hosts.run('node1', 'useradd -G haclient alice; systemctl start pcsd; crm -w configure', CONFIGURATION);
    await hosts.run('node1', 'crm -w configure property enable-acl=true; crm_resource --fail -r site -N node1');
    await hosts.until('node1', `${FAIL_COUNT} | grep value=1 && crm_resource --wait && test -S /run/pcsd.socket`);
    const before = await stateOf(hosts);
    for (const path of PATHS) t.match(await send(hosts, path), /denied/i, path);
    t.equal(await stateOf(hosts), before);

    await hosts.run('node1', 'crm -w configure property enable-acl=false');
    await hosts.write('node1', SETTINGS, JSON.stringify(READ_ONLY));
    for (const path of PATHS) t.match(await send(hosts, path), path === MOVE ? '"not_authorized"' : / 403$/, path);
    await hosts.run('node1', `rm ${SETTINGS}`);
  },

  async 'the status has the failures, and the services of each node'(t, hosts) {
    const status = async () =>
      JSON.parse((await hosts.run('node1', `${CURL} localhost/managec/hacluster/cluster_status`)).replace(/ 200$/, ''));
    await hosts.each((host) => hosts.run(host, 'echo hacluster:secret | chpasswd; systemctl start pcsd'));
    await hosts.run('node1', 'systemctl enable pacemaker');
    await hosts.run('node2', 'systemctl disable pacemaker; systemctl enable corosync');
    t.match((await status()).node_list[1].warning_list, [{ message: /pcs host auth node2/ }]);
    await hosts.until('node1', 'pcs host auth node2 -u hacluster -p secret');
    const { node_list: nodes, resource_list: resources } = await status();
    t.match(nodes, [
      { services: { pacemaker: { enabled: true, running: true } } },
      { services: { pacemaker: { enabled: false, running: true }, corosync: { enabled: true } } },
    ]);
    t.same(nodes[1].warning_list, []);
    t.match(resources.find(({ id }: { id: string }) => id === 'site').warning_list, [
      { message: /site failed on node1/ },
    ]);
  },

  async 'cleanup and refresh'(t, hosts) {
    t.equal(await send(hosts, 'resource_cleanup'), '{"success":"true"} 200');
    await hosts.until('node1', FAIL_COUNT, /value=0/);
    t.equal(await send(hosts, 'resource_refresh'), '{"success":"true"} 200');
    t.match(
      await send(hosts, 'resource_cleanup', 'resource=nothing'),
      /^{"error":"true","stdout":"","stderror":".*nothing/,
    );
    t.match(await send(hosts, 'resource_cleanup', 'resource='), /'resource' is missing 400$/);
  },

  async edit(t, hosts) {
    for (const path of ['update_resource', 'update_fence_device'] as const) t.equal(await send(hosts, path), '{} 200');
    t.equal(await send(hosts, 'add_meta_attr_remote'), ' 200');
    t.equal(await send(hosts, 'add_meta_attr_remote', 'res_id=spare&key=priority&value=6&is-stonith=true'), ' 200');
    const shown = await hosts.run('node1', 'crm configure show site spare');
    for (const text of ['/run/a=b', 'node1 node2', 'priority=5', 'priority=6']) t.match(shown, text);
    t.notMatch(shown, 'delay=');
    const unknown = await send(hosts, 'update_resource', 'resource_id=site&_res_paramne_colour=red');
    t.match(unknown, /^{"error":"true","stdout":"","stderr":".*colour/);
  },

  async move(t, hosts) {
    await hosts.run('node1', 'crm_resource --wait');
    t.match(await send(hosts, MOVE), '"status":"success"');
    t.match(await hosts.run('node1', 'crm_resource --locate -r site'), 'node2');
    t.notMatch(await stateOf(hosts), 'cli-');
  },

  async delete(t, hosts) {
    t.equal(await send(hosts, 'remove_resource'), ' 200');
    t.equal(await send(hosts, 'remove_resource', 'resid-spare=true&is-stonith=true'), ' 200');
    const last = 'resid-power=true&is-stonith=true';
    t.match(await send(hosts, 'remove_resource', last), /--force.* 400$/s, 'the last fence device');
    t.equal(await send(hosts, 'remove_resource', `${last}&force=1`), ' 200');
    t.notMatch(await hosts.run('node1', 'crm configure show'), 'primitive');
  },
};

if (withDebianHosts()) t.test('pcs-web-ui', { timeout: 0 }, (t) => runStages(t, { count: 2 }, STAGES));
