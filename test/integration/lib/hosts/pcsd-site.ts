/** `pcs` on a simulated cluster. pcsd's handlers run in this process, one request at a time. */
import { rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { CibError } from '../../../../cib/result/error.js';
import type { Form, Reply } from '../../../../lib/clients/pcsd/request.js';
import { handleCommand } from '../../../../lib/pcsd/api/api.js';
import { PATHS, type PcsdHost } from '../../../../lib/pcsd/host.js';
import { type Route, runRoute } from '../../../../lib/pcsd/routes/route.js';
import { ROUTES } from '../../../../lib/pcsd/routes/table.js';
import type { Ran, World } from '../../../harness/invoke.js';
import { pcs } from '../../../harness/pcs.js';
import { contentOf, type FakeNode, filesIn } from '../../../lib/hosts/fake.js';
import { FIVE_NAMES, Site } from '../../../lib/hosts/site.js';

const KNOWN_HOSTS = JSON.stringify({
  format_version: 1,
  data_version: 1,
  known_hosts: Object.fromEntries(
    [...FIVE_NAMES, 'arbiter'].map((addr) => [addr, { dest_list: [{ addr, port: 2224 }], token: 'token' }]),
  ),
});

const ADD_NODES = 'api/v1/cluster-add-nodes/v1';
const USER = { name: 'hacluster', groups: [] };
const AUTHORITY = `${PATHS.qnetd}/qnetd-cacert.crt`;

export class PcsdSite extends Site {
  /** Called after each request that changed a node. pcsd completes a request even if its caller dies. */
  afterRequest: () => void = () => {};
  /** Called before each request. A reply takes the place of pcsd's. */
  intercept: (action: string, node: string) => Reply | undefined = () => undefined;
  /** Makes the connection of `pcs` to the CIB fail. */
  cibError: CibError | undefined;
  /** The timeouts of the requests so far, in seconds. */
  readonly timeouts = new Set<number | undefined>();
  private queue: Promise<unknown> = Promise.resolve();

  async pcs(line: string, world: World = {}): Promise<Ran> {
    const { conf, votes, node } = this.shell;
    const file = (name: string, text: string): string => {
      const path = join(dirname(conf), name);
      writeFileSync(path, text, { mode: 0o700 });
      return path;
    };
    const cmap = votes.program(['corosync-cmapctl'], node('host'), '')?.stdout ?? '';
    const env = {
      METRONOME_NODE: 'host',
      CIB_file: this.shell.session.env['CIB_file'],
      PCS_SETTINGS_cib_dir: join(dirname(conf), 'stored-cib'),
      PCS_SETTINGS_corosync_conf_file: conf,
      PCS_SETTINGS_pcsd_known_hosts_location: file('known-hosts', KNOWN_HOSTS),
      'PCS_SETTINGS_corosync-cmapctl_exec': file('cmapctl', `#!/bin/sh\necho '${cmap}'\n`),
      // The daemons know a node until the last step of its removal.
      PCS_SETTINGS_crm_node_exec: file('crm_node', '#!/bin/sh\necho 3 gamma\n'),
      'PCS_SETTINGS_corosync-cfgtool_exec': '/bin/true',
    };
    return pcs(line, {
      ...world,
      cibError: this.cibError,
      env: { ...env, ...world.env },
      pcsdHost: this.hostOf(node('host')),
      requestPcsd: ({ addr }, action, form, options) => {
        this.timeouts.add(options?.seconds);
        if (action === ADD_NODES) return this.addNodes(addr, form, world);
        const reply = this.queue.then(() => this.answer(node(addr), action, form));
        this.queue = reply.catch(() => {});
        return reply;
      },
    });
  }

  /** Not queued, because pcsd runs a `pcs` that sends requests of its own. */
  private async addNodes(name: string, form: Form, world: World): Promise<Reply> {
    if (name !== 'host') throw new Error(`pcs cannot run on ${name}`);
    const run: PcsdHost['run'] = async (_, args) => {
      const { code, stdout, stderr } = await this.pcs(args.join(' '), world);
      return { status: code, output: stdout + stderr, stdout };
    };
    const host = { ...this.hostOf(this.shell.node(name)), run };
    const { status, body } = await handleCommand(
      host,
      USER,
      ADD_NODES.split('/').slice(2),
      JSON.parse(String(form['json'])),
    );
    return { kind: 'answered', status, body: String(body) };
  }

  private async answer(node: FakeNode, action: string, form: Form): Promise<Reply> {
    if (this.isDead) throw new Error('killed');
    if (node.down) return { kind: 'unreachable', reason: 'no route to host' };
    const intercepted = this.intercept(action, node.name);
    if (intercepted) return intercepted;
    const before = this.fingerprint();
    const fields = new Map(Object.entries(form).map(([name, value]) => [name, String(value)]));
    const { status, body } = await runRoute(ROUTES[action] as Route, fields, this.hostOf(node), USER);
    if (this.fingerprint() !== before) this.afterRequest();
    return { kind: 'answered', status, body: String(body) };
  }

  private hostOf(node: FakeNode): PcsdHost {
    const { conf, runner } = this.shell;
    const at = (path: string): string => (path === PATHS.corosync ? conf : path);
    const run: PcsdHost['run'] = async (program, args, options) => {
      const { status, stdout, stderr } = await runner.run(node.name, [program, ...args], options?.input);
      return { status, output: stdout + stderr, stdout };
    };
    return {
      run,
      read: (path) => (path === AUTHORITY ? Buffer.from('authority') : contentOf(node, at(path), dirname(conf))),
      write: (path, content, mode) => {
        if (this.isDead) throw new Error('killed');
        void runner.write(node.name, at(path), content, mode);
      },
      remove(path) {
        node.files.delete(at(path));
        for (const file of filesIn(node, path)) node.files.delete(`${path}/${file}`);
        if (node.name === 'host' && at(path) === conf) rmSync(conf, { force: true });
      },
      list: (directory) => filesIn(node, directory),
      kind: (path) => (path === '/etc/sysconfig' ? 'other' : path.startsWith('/dev/') ? 'device' : undefined),
      async state(service) {
        const { active = false, enabled = false } = node.services.get(service) ?? {};
        return { installed: node.services.has(service), running: active, enabled };
      },
      control: (service, verb) => run('systemctl', [verb, `${service}.service`]),
      version: async () => '1.0',
      now: () => 0,
      log: () => {},
    };
  }
}
