import { SECRET } from '../../../cib/options/secrets.js';
import { CibError } from '../../../cib/result/error.js';
import type { Step } from '../../hosts/driver.js';
import type { StackTools } from './stack.js';

/** The cluster imports the nodes' secrets by itself. This waits for that, and reports what it needs an operator for. */
export const importSecretsStep = (tools: StackTools): Step => ({
  name: 'secrets',
  effect: 'none',
  async run() {
    if (!(await tools.cib()).some((pair) => pair.get('value') === SECRET)) return;
    const { status, stderr } = await tools.run('cibsecret', 'sync');
    if (status === 0) return;
    const problem = `${tools.stack.name} runs on all nodes, but each node still uses its own secrets`;
    throw new CibError('EBUSY', problem, {}, stderr.trim().split('\n'));
  },
});
