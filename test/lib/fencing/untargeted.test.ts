import t from 'tap';
import { parseXml } from '../../../cib/xml/parse.js';
import type { AgentCatalog } from '../../../lib/agents/catalog.js';
import type { AgentMetadata } from '../../../lib/agents/metadata.js';
import { fenceTargetFindings } from '../../../lib/migration-check/findings.js';
import { cibWith, pairs } from '../../harness/cib.js';

const agentsWith = (parameter: string, action: string): AgentCatalog => ({
  metadata: async () =>
    ({ parameters: [{ name: parameter }], actions: [{ name: action }] }) as unknown as AgentMetadata,
  isInstalled: async () => true,
  installed: async () => [],
});

for (const [parameter, action, values, isRefused] of [
  ['port_as_ip', 'status', {}, true],
  ['port_as_ip', 'status', { pcmk_host_list: 'n1' }, false],
  ['port_as_ip', 'list', {}, false],
  ['plug', 'status', {}, false],
  ['plug', 'list', { plug: 3 }, true],
] as const)
  t.test(`a migration with ${parameter}, ${action} and ${JSON.stringify(values)}`, async (t) => {
    const resources = `<primitive id="f" class="stonith" type="fence_own">${pairs('instance_attributes', 'i', values)}</primitive>`;
    const cib = parseXml(cibWith({ resources }));
    const agents = agentsWith(parameter, action);
    const fix = /crm resource param f set pcmk_host_list NODE$/;
    const findings = await fenceTargetFindings(cib, agents);
    t.same(
      findings.map(({ level, text }) => [level, fix.test(text)]),
      isRefused ? [['error', true]] : [],
    );
  });
