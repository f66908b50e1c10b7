/** Metadata for an agent that no snapshot describes. A lab copy never runs an installed agent. */
import { UNFENCING_AGENTS } from '../../../cib/cluster/agent-caveats.js';
import type { AgentName } from '../../../cib/view/agent.js';
import { Element, Text } from '../../../cib/xml/element.js';
import { serialize } from '../../../cib/xml/serialize.js';

export const STAND_IN_DESCRIPTION = 'Stand-in for an agent whose metadata was not copied';

const RESOURCE_ACTIONS = 'start stop monitor promote demote notify migrate_to migrate_from validate-all meta-data';
const FENCE_ACTIONS = 'on off reboot monitor start stop validate-all metadata';

/** @param parameters the names that the configuration uses */
export function standInMetadata({ standard, type }: AgentName, parameters: Iterable<string> = []): string {
  const actions = (standard === 'stonith' ? FENCE_ACTIONS : RESOURCE_ACTIONS).split(' ').map(
    (name) =>
      new Element('action', {
        name,
        timeout: '20s',
        ...(name === 'monitor' && { interval: '10s' }),
        ...(name === 'on' && UNFENCING_AGENTS.includes(type) && { on_target: '1', automatic: '1' }),
      }),
  );
  const described = [...parameters].map(
    (name) => new Element('parameter', { name }, [new Element('content', { type: 'string' })]),
  );
  return serialize(
    new Element('resource-agent', { name: type }, [
      new Element('version', {}, [new Text('1.1')]),
      ...['longdesc', 'shortdesc'].map((name) => new Element(name, { lang: 'en' }, [new Text(STAND_IN_DESCRIPTION)])),
      new Element('parameters', {}, described),
      new Element('actions', {}, actions),
    ]),
    { pretty: true, text: true },
  );
}
