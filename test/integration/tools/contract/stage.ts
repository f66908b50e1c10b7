/**
 * Runs cases on a live cluster of three nodes. The judges are the agent's own files and `cibadmin`.
 *
 * `a` prefers node1, and `b`, on node2, is ordered after it. The group `g` prefers node3. `pp` is promoted on node1.
 */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Test } from 'tap';
import type { ShellRun } from '../../../harness/lab-shell.js';

export interface Case {
  readonly given?: string;
  readonly run: string;
  readonly status: number;
  readonly output?: RegExp;
  /** All starts, stops, promotions and demotions, in order. None if absent. */
  readonly actions?: string | RegExp;
  /** What the configuration has afterwards. It is unchanged if this and `lacks` are absent. */
  readonly has?: RegExp;
  readonly lacks?: RegExp;
  /** Needs metronome's daemons. */
  readonly isOursOnly?: boolean;
  /** `run` has the rights of alice, and each action takes a second. */
  readonly isRestricted?: boolean;
}

const agent = (directory: string): string => `#!/bin/sh
[ "$1" != meta-data ] || exec echo '<resource-agent name="Service"><version>1.1</version><parameters/><actions>
<action name="start" timeout="20s"/><action name="stop" timeout="20s"/><action name="monitor" timeout="20s"/>
<action name="promote" timeout="20s"/><action name="demote" timeout="20s"/></actions></resource-agent>'
cd '${directory}'
name=\${OCF_RESOURCE_INSTANCE%:*}; place=$name@\${OCF_RESKEY_CRM_meta_on_node:-node1}
[ ! -e faults/$name.$1 ] || . faults/$name.$1
[ ! -e slow ] || [ $1 = monitor ] || sleep 1
case $1 in
start|demote) echo 0 > state/$place ;;
promote) echo 8 > state/$place ;;
stop) [ -e state/$place ] || exit 0; rm state/$place ;;
monitor) [ -e state/$place ] || exit 7; read code < state/$place; exit $code ;;
*) exit 0 ;;
esac
echo $1 $place >> actions
`;

const CONFIGURATION = `property stonith-enabled=false load-threshold=10000% node-action-limit=10 enable-acl=true
role operator read xpath:/cib ${['resources', 'constraints', 'nodes', 'crm_config'].map((name) => `write xpath://${name}`).join(' ')}
acl_target alice operator
${['a', 'b', 'g1', 'g2', 'p'].map((id) => `primitive ${id} ocf:test:Service`).join('\n')}
group g g1 g2
clone pp p meta promotable=true
location la a 50: node1
location lb b 50: node2
location lg g 50: node3
order ab Mandatory: a b`;
const RUNNING = 'a@node1 b@node2 g1@node3 g2@node3 p@node1 p@node2 p@node3';

/** `gated` makes an action create faults/reached, and then wait until `open`. */
const FUNCTIONS = `idle() { pcs status wait 120 >/dev/null 2>&1; }
meta() { crm_resource --meta --force -r $1 -p $2 -v $3; }
broken() { echo 'exit 1' > faults/$1; }
gated() { echo "touch faults/reached; while [ -e faults/$1 ]; do sleep 0.05; done" > faults/$1; }
appears() { timeout 120 sh -c "until [ -e $1 ]; do sleep 0.05; done"; }
open() { rm -f faults/*; }
revision() { cibadmin -Q | sed -n '1s/.* epoch="\\([0-9]*\\)".*/0.\\1.0/p'; }`;

export interface Stage {
  /** Shared by all nodes. */
  readonly directory: string;
  readonly ocfRoot: string;
  /**
   * Runs a script on node1.
   * @returns its output
   */
  sh(script: string): Promise<string>;
}

export async function runCases(t: Test, { directory, ocfRoot, sh }: Stage, cases: readonly Case[]): Promise<void> {
  const provider = join(ocfRoot, 'resource.d', 'test');
  for (const path of [provider, join(directory, 'state'), join(directory, 'faults')])
    mkdirSync(path, { recursive: true });
  writeFileSync(join(provider, 'Service'), agent(directory), { mode: 0o755 });
  const read = (name: string): string => readFileSync(join(directory, name), 'utf8');
  const run = async (script: string): Promise<ShellRun> => {
    const text = await sh(`set +e; cd '${directory}'; ${FUNCTIONS}\n(set -e; ${script}) 2>&1; printf '%3d' $?`);
    return { status: Number(text.slice(-3)), output: text.slice(0, -3) };
  };
  const must = async (script: string): Promise<void> => {
    const { status, output } = await run(script);
    if (status !== 0) throw new Error(`${script}\n${output}`);
  };
  const save = (name: string): string => `idle; cibadmin -Q -o configuration | grep -v last-lrm-refresh > ${name}`;
  await must(`for n in 1 2 3; do crm_attribute -N node$n -n master-p -v $((40 - 10 * n)); done
echo '${CONFIGURATION}' | crm configure load update -; ${save('base')}`);

  for (const each of cases) {
    await t.test(
      [each.isRestricted && 'alice', each.given, each.run].filter(Boolean).join(' => ').replaceAll('\n', ' '),
      async (t) => {
        t.equal(readdirSync(join(directory, 'state')).sort().join(' '), RUNNING, 'starts from the base state');
        await must(`${each.given ? `${each.given}; ${save('before')}` : 'cp base before'}; : > actions`);
        const { status, output } = await run(
          `${each.isRestricted ? 'touch slow; export CIB_user=alice; ' : ''}${each.run}`,
        );
        await must(`rm -f slow; open; ${save('after')}`);
        t.equal(status, each.status, 'exit status', { output });
        if (each.output) t.match(output, each.output);
        const actions = read('actions').trim().replaceAll('\n', ', ');
        if (each.actions instanceof RegExp) t.match(actions, each.actions);
        else t.equal(actions, each.actions ?? '', 'actions');
        if (each.has) t.match(read('after'), each.has);
        if (each.lacks) t.notMatch(read('after'), each.lacks);
        if (!each.has && !each.lacks) t.equal(read('after'), read('before'), 'the configuration is unchanged');
        t.notMatch(read('after'), /held-for|STOPPED/, 'no hold is left');
        if (each.given === undefined && read('after') === read('base')) return;
        await must(`cibadmin -Q > now; cp now wanted; CIB_file=wanted cibadmin -R -o configuration -x base
crm_diff -u -o now -n wanted > patch || cibadmin -P -x patch
if grep -q fail-count now; then crm_resource --cleanup; fi; idle`);
      },
    );
  }
}
