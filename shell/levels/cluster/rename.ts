import { CibError } from '../../../cib/result/error.js';
import { setAt, valuesAt } from '../../../daemon/corosync/document.js';
import { clusterOptions } from '../../../tools/configuration/make.js';
import { configure } from '../../../tools/configuration/workspace/configure.js';
import { configurationFile, readConfiguration, writeConfiguration } from '../../../tools/hosts/corosync/file.js';
import { otherNodes } from '../../../tools/hosts/members.js';
import { checkRunning } from '../../../tools/setup/bootstrap/cluster.js';
import { pushTo } from '../../../tools/setup/bootstrap/spread.js';
import { word } from '../../grammar/argument.js';
import { free } from '../../grammar/expectation.js';
import { command } from '../../level.js';
import { remarks } from '../../result.js';
import { setupFor } from './manner.js';

export const RENAME = command({
  name: 'rename',
  summary: 'Rename the cluster',
  help: 'Changes the name in the CIB and in corosync.conf on all nodes. It takes effect at the next cluster start.',
  examples: ['rename web'],
  grammar: word(free('<name>')),
  skill: 'administrator',
  async run(name, session) {
    const setup = await setupFor(session, { quiet: false, yes: true, inLab: true });
    await checkRunning(setup, undefined, true, "Can't rename cluster when cluster service is stopped");
    if (!/^[\w.-]+$/.test(name)) throw new CibError('EINVAL', `invalid cluster name '${name}'`);
    const root = readConfiguration(session.env);
    if (valuesAt(root, 'totem.cluster_name')[0] === name) throw new CibError('EINVAL', 'Expected a different name');
    const nodes = await otherNodes(session);
    setAt(root, 'totem.cluster_name', name);
    writeConfiguration(root, session.env);
    if (nodes.length > 0) {
      setup.note(`Copy cluster config file to "${nodes.join(' ')}"`);
      await pushTo(session, configurationFile(session.env), nodes);
    }
    await configure(await session.cib(), [clusterOptions({ 'cluster-name': name })]);
    return remarks('To apply the change, restart the cluster service at convenient time');
  },
});
