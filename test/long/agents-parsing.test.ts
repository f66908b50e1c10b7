/** Debian's fence agents must understand the fencer's input. They only parse it, and contact no device. */
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import t from 'tap';
import { parseXml } from '../../cib/xml/parse.js';
import { fenceInput } from '../../lib/agents/fence.js';
import { agentParameters, makeDevice, traitsOf } from '../../lib/fencing/device.js';
import { inNamespace } from '../harness/namespace.js';

const LIBRARY = '/usr/share/fence';
const env = { PATH: '/usr/sbin:/usr/bin', AWS_EC2_METADATA_DISABLED: 'true', NO_GCE_CHECK: 'true' };

/** Runs an agent until the library has parsed standard input, and prints the options. */
const PARSE = `import json, os, runpy, sys
sys.path.append('${LIBRARY}')
import fencing
parse = fencing.process_input
def parse_and_exit(options):
    print(json.dumps(parse(options)), flush=True)
    os._exit(0)
fencing.process_input = parse_and_exit
sys.argv = sys.argv[1:]
runpy.run_path(sys.argv[0], run_name='__main__')`;

/** A device's parameters, and the machine that fencing node1 must select. */
const DEVICES: readonly (readonly [Record<string, string>, string])[] = [
  [{ pcmk_host_map: 'node1:7' }, '7'],
  [{ port: 'vm1' }, 'vm1'],
  [{ plug: 'vm2' }, 'vm2'],
];

const run = (file: string, args: string[], input = '') => spawnSync(file, args, { input, env, encoding: 'utf8' });

function inputFor(metadata: string, parameters: Record<string, string>, action: string): string {
  const device = makeDevice({ id: 'd', agent: 'fence_x', parameters }, traitsOf(parseXml(metadata)));
  return fenceInput(Object.entries(agentParameters(device, action, 'node1')));
}

if (inNamespace(['python3', 'fence_ipmilan'])) {
  const files = readdirSync('/usr/sbin')
    .filter((name) => name.startsWith('fence_'))
    .map((name) => `/usr/sbin/${name}`)
    .filter((file) => /^from fencing import .*process_input\(/ms.test(readFileSync(file, 'utf8')));
  let parsed = 0;
  for (const file of files) {
    const metadata = run(file, ['-o', 'metadata']).stdout;
    if (!metadata.includes('name="plug"')) continue;
    for (const [parameters, plug] of DEVICES) {
      const { stdout, stderr } = run('python3', ['-c', PARSE, file], inputFor(metadata, parameters, 'off'));
      const options = JSON.parse(stdout || '{}');
      t.same([options['--action'], options['--plug']], ['off', plug], `${file} ${JSON.stringify(parameters)}`, {
        stderr,
      });
    }
    parsed++;
  }
  t.ok(parsed > 50, `${parsed} agents take a plug`);

  const skip = !existsSync('/usr/sbin/fence_xvm') && 'needs fence-virt';
  t.test('fence_xvm, which refuses a second domain', { skip }, async (t) => {
    const metadata = run('fence_xvm', ['-o', 'metadata']).stdout;
    for (const [parameters] of DEVICES)
      t.equal(run('fence_xvm', [], inputFor(metadata, parameters, 'metadata')).stdout, metadata);
  });
}
