import { RESOURCES } from '../../cib/document/elements.js';
import { CibError } from '../../cib/result/error.js';
import type { RuleContext } from '../../cib/rules/context.js';
import { resolveReference } from '../../cib/rules/reference.js';
import { parseInterval } from '../../cib/time/interval.js';
import { localTime } from '../../cib/time/local.js';
import { effectiveValues } from '../../cib/view/precedence.js';
import { Element } from '../../cib/xml/element.js';
import { noSuchObject } from '../../lib/editing/objects.js';
import { withTemplate } from '../../lib/editing/workspace/template.js';
import type { Session } from '../session.js';

const PARAMETERS = 'instance_attributes';
export const DEFAULT_TIMEOUT = '20s';

/**
 * A copy of a primitive, with its template expanded and a single set of the parameters that apply on a node now.
 * Its only operation is the action, with the timeout that applies. Rules see the node's permanent attributes only.
 */
export async function definitionOn(
  session: Session,
  { id = '' }: Element,
  nodeName: string,
  action: string,
): Promise<Element> {
  const workspace = await session.workspace();
  const primitive = workspace.findResource(id)?.element;
  if (!primitive) throw noSuchObject(id);
  const definition = withTemplate(workspace, primitive)?.clone();
  if (!definition) throw new CibError('ENXIO', `No resource template ${primitive.get('template')} for ${id}`);
  const now = localTime(session.now());
  const node = workspace.findNode(nodeName)?.element;
  const nodeAttributes = new Map([
    ['#uname', nodeName],
    ['#id', node?.id ?? nodeName],
    ['#kind', node?.get('type') === 'remote' ? 'remote' : 'cluster'],
    ...(node ? effectiveValues(node, PARAMETERS, { now }) : []),
  ]);
  const inherited = (resource: Element | null): [string, string][] =>
    resource && RESOURCES.has(resource.name)
      ? [...inherited(resource.parent), ...effectiveValues(resource, PARAMETERS, { now, nodeAttributes })]
      : [];
  const pairs = [...new Map(inherited(primitive))].map(([name, value]) => new Element('nvpair', { name, value }));
  for (const set of definition.elements(PARAMETERS)) set.remove();
  definition.append(new Element(PARAMETERS, {}, pairs));
  definition.parent = primitive.parent;
  const timeout = configuredTimeout(workspace.cib, definition, action, { now, nodeAttributes }) ?? DEFAULT_TIMEOUT;
  definition.child('operations')?.remove();
  definition.append(new Element('operations', {}, [new Element('op', { name: action, timeout })]));
  return definition;
}

function configuredTimeout(cib: Element, primitive: Element, action: string, context: RuleContext): string | undefined {
  const operations = primitive.child('operations');
  const op = (operations && resolveReference(operations, {}))
    ?.elements('op')
    .find((each) => each.get('name') === action);
  const agent = Object.fromEntries(primitive.attributes());
  const operation = { name: action, intervalMs: parseInterval(op?.get('interval') ?? '0') };
  const timeoutIn = (owner: Element | undefined): string | undefined =>
    owner && effectiveValues(owner, 'meta_attributes', { ...context, agent, operation }).get('timeout');
  return op?.get('timeout') ?? timeoutIn(op) ?? timeoutIn(cib.child('configuration')?.child('op_defaults'));
}
