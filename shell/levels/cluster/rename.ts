import { CibError } from '../../../cib/result/error.js';
import { parseLeniently, setAt, valuesAt, writeDocument } from '../../../lib/corosync/document.js';
import { properties } from '../../../lib/editing/objects.js';
import { deviceUsesTls } from '../../../lib/hosts/corosync/device.js';
import { readConfiguration } from '../../../lib/hosts/corosync/file.js';
import { runOperation, type Step } from '../../../lib/hosts/driver.js';
import { nodesWhere } from '../../../lib/hosts/fanout.js';
import { namesInConfiguration } from '../../../lib/hosts/members.js';
import { configurationStep } from '../../../lib/hosts/steps/configuration.js';
import { checkRunning } from '../../../lib/setup/bootstrap/cluster.js';
import { configure } from '../../../lib/setup/configure.js';
import { word } from '../../grammar/argument.js';
import { free } from '../../grammar/expectation.js';
import { command } from '../../level.js';
import { remarks } from '../../result.js';
import { setupFor } from './host-engine.js';

export const RENAME = command({
  name: 'rename',
  summary: 'Rename the cluster',
  help: 'Changes the name in the CIB and in corosync.conf on all nodes. It takes effect at the next cluster start.',
  examples: ['rename web'],
  effect: 'acts',
  grammar: word(free('<name>')),
  skill: 'administrator',
  async run(name, session) {
    const setup = await setupFor(session, { quiet: false, yes: true, inLab: true });
    await checkRunning(setup, "Can't rename cluster when cluster service is stopped");
    if (!/^[\w.-]+$/.test(name)) throw new CibError('EINVAL', `invalid cluster name '${name}'`);
    const nodes = namesInConfiguration(session);
    const parseClusterName = (text: string | undefined) => valuesAt(parseLeniently(text), 'totem.cluster_name')[0];
    const setProperty = async (value: string) => configure(session, [properties({ 'cluster-name': value })]);
    const plan = async (): Promise<Step[]> => {
      const pending = await nodesWhere(
        nodes,
        async (node) => parseClusterName(await setup.hosts.readConfiguration(node)) !== name,
      );
      if (pending.length === 0) throw new CibError('EINVAL', 'Expected a different name');
      const root = readConfiguration(session.env);
      if (deviceUsesTls(root) && !setup.isForced)
        throw new CibError('EBUSY', "Cannot rename the cluster: the quorum device's certificate has the old name", {}, [
          "Run 'crm cluster remove --qdevice' first, and add the device again after the restart",
        ]);
      const former = parseClusterName(writeDocument(root)) ?? name;
      setAt(root, 'totem.cluster_name', name);
      return [
        { name: 'property', effect: 'none', run: () => setProperty(name), undo: () => setProperty(former) },
        configurationStep(setup, nodes, writeDocument(root), false),
      ];
    };
    await runOperation(setup, { name: 'rename', nodes, plan });
    return remarks('To apply the change, restart the cluster service at convenient time');
  },
});
