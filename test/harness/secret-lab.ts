/** A lab whose agents record the password of each action, in a file outside the lab. */
import { once } from 'node:events';
import { readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import type { Test } from 'tap';
import { readText } from '../../lib/os/fs/text.js';
import { put } from '../integration/docs/help/site.js';
import { eventually } from './eventually.js';
import { startLab } from './lab-shell.js';

const agent = (log: string): string => `#!/bin/sh
state=$HA_RSCTMP/login-$OCF_RESOURCE_INSTANCE
[ "$1" != meta-data ] || { echo '<resource-agent name="Login"><version>1</version><parameters><parameter name="key">
  <content type="string"/></parameter></parameters><actions/></resource-agent>'; exit; }
action=$1; [ "$1\${OCF_RESKEY_CRM_meta_interval:-0}" != monitor0 ] || action=probe
echo "$action $OCF_RESOURCE_INSTANCE $OCF_RESKEY_CRM_meta_on_node $OCF_RESKEY_key" >>${log}
case $1 in start) touch "$state" ;; stop) rm -f "$state" ;; monitor) [ -e "$state" ] || exit 7 ;; esac
`;

const fenceAgent = (log: string): string => `#!/bin/sh
while IFS== read -r name value; do case $name in action) action=$value ;; key) key=$value ;; esac; done
[ "$action" = metadata ] || { echo "$action power $METRONOME_NODE $key" >>${log}; exit; }
echo '<resource-agent name="fence_login"><parameters><parameter name="key"><content type="string"/></parameter>
  </parameters><actions><action name="reboot"/><action name="monitor"/></actions></resource-agent>'
`;

export async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}

export async function startSecretLab(t: Test, nodes: number) {
  const started = await startLab(t, nodes);
  const { directory } = started;
  const log = join(directory, 'actions');
  put(directory, { 'lab/ocf/resource.d/test/Login': agent(log), 'lab/fence/fence_login': fenceAgent(log) });
  return {
    ...started,
    /** @returns the output */
    async must(script: string, node?: string): Promise<string> {
      const { status, output } = await started.sh(script, node);
      if (status !== 0) throw new Error(`${script}: ${output}`);
      return output;
    },
    /** The lines `ACTION RESOURCE NODE PASSWORD` since the last `forget`. */
    actions: (): string => readFileSync(log, { encoding: 'utf8', flag: 'a+' }),
    forget: (): void => rmSync(log, { force: true }),
    /** The files that hold a text, with their modes. Compressed files are searched too. */
    async filesWith(text: string): Promise<string[]> {
      const found: string[] = [];
      for (const name of readdirSync(directory, { recursive: true }).map(String).sort()) {
        const path = join(directory, name);
        const status = statSync(path, { throwIfNoEntry: false });
        if (!status?.isFile() || path === log || /^lab\/(?:ocf|fence)\//.test(name)) continue;
        const content = name.endsWith('.bz2') ? await readText(path) : readFileSync(path, 'latin1');
        if (content.includes(text))
          found.push(`${name.replace(/-[0-9a-f]{32}$/, '-ID')} ${(status.mode & 0o777).toString(8)}`);
      }
      return found;
    },
  };
}

/** Stops and starts the daemons of a lab's nodes, while Corosync and the resources keep running. */
export function daemonsOf(t: Test, { sh, must }: Awaited<ReturnType<typeof startSecretLab>>, nodes: readonly string[]) {
  const stop = (node: string): Promise<string> =>
    must('pacemakerd --shutdown; while crmadmin -P -t 1s >/dev/null 2>&1; do sleep 0.1; done', node);
  /** @param prelude shell commands, which can select another build */
  const start = async (node: string, prelude = ''): Promise<void> => {
    await must(`${prelude} setsid pacemakerd >/dev/null 2>&1 </dev/null &`, node);
    const script = `crm_mon -1 | grep -q ' Online:.*${node}'; crm_resource --wait`;
    await eventually(script, async () => (await sh(script, node)).status === 0);
  };
  // The lab does not know the daemons that `start` has started.
  t.teardown(() => Promise.all(nodes.map((node) => sh('pacemakerd --shutdown', node))));
  return { stop, start, restart: (node: string, prelude = '') => stop(node).then(() => start(node, prelude)) };
}
