import { CibError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import type { Action, AgentMetadata, Parameter } from './metadata.js';
import { parseAgentXml } from './metadata-xml.js';

/** @throws CibError `bad_xml` if the text is not agent metadata */
export function parseMetadata(text: string): AgentMetadata {
  const root = parseAgentXml(text);
  if (root.name !== 'resource-agent') throw new CibError('bad_xml', 'meta-data contains no resource-agent element');
  return {
    name: root.get('name') ?? '',
    version: textOf(root, 'version') || '1.0',
    short: shortOf(root),
    long: textOf(root, 'longdesc'),
    parameters: (root.child('parameters')?.elements('parameter') ?? []).flatMap(parameterOf),
    actions: (root.child('actions')?.elements('action') ?? []).flatMap(actionOf),
  };
}

const textOf = (element: Element, name: string): string => element.child(name)?.text.trim() ?? '';
const shortOf = (element: Element): string => element.get('shortdesc') || textOf(element, 'shortdesc');

function parameterOf(element: Element): Parameter[] {
  const name = element.get('name');
  if (!name) return [];
  const content = element.child('content');
  const mark = element.child('deprecated');
  const deprecated = mark !== undefined || element.get('deprecated') === '1';
  const replacements = mark?.elements('replaced-with') ?? [];
  const uniqueGroup = element.get('unique-group');
  const obsoletes = element.get('obsoletes');
  const type = content?.get('type');
  const initial = content?.get('default');
  return [
    {
      name,
      required: element.get('required') === '1' && !deprecated,
      unique: element.get('unique') === '1',
      ...(uniqueGroup ? { uniqueGroup } : {}),
      ...(element.get('reloadable') === '1' ? { reloadable: true } : {}),
      deprecated,
      replacedWith: replacements.map((replacement) => replacement.get('name') ?? ''),
      ...(obsoletes ? { obsoletes } : {}),
      advanced: element.get('advanced') === '1',
      generated: element.get('generated') === '1',
      ...(type ? { type } : {}),
      ...(initial ? { default: initial } : {}),
      values: (content?.elements('option') ?? []).map((option) => option.get('value') ?? ''),
      short: shortOf(element),
      long: textOf(element, 'longdesc'),
    },
  ];
}

function actionOf(element: Element): Action[] {
  const name = element.get('name');
  const advice = element.attributes().filter(([key, value]) => key !== 'name' && value !== '');
  return name ? [{ name, advice }] : [];
}
