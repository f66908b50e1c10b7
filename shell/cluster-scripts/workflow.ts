import { dirname, join } from 'node:path';
import { CibError, fromSystemError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import { parseXml } from '../../cib/xml/parse.js';
import { readPlainText } from '../../lib/os/fs/text.js';
import { FORMAT, type Source } from './source.js';

/** Reads Hawk's wizards: XML workflows and their templates. */

/** @throws CibError if the text is not a workflow */
export function readWorkflow(text: string, file: string): Source {
  const workflow = parsed(text);
  if (workflow.name !== 'workflow') throw new CibError('EINVAL', `Not a hawk workflow: ${file}`);
  const steps: Source[] = [];
  const actions: Source[] = [];
  for (const use of workflow.child('templates')?.elements('template') ?? []) {
    const name = use.get('name') ?? '';
    const template = readTemplate(join(dirname(file), '..', 'templates', `${use.get('type') ?? name}.xml`));
    steps.push({
      name,
      shortdesc: childText(template, 'shortdesc').trim() || childText(use, 'stepdesc').trim(),
      longdesc: childText(template, 'longdesc'),
      required: true,
      parameters: parametersOf(template).map((parameter) => overridden(parameter, use)),
    });
    actions.push({ cib: toTemplate(name, template.child('crm_script')) });
  }
  const parameters = workflow.child('parameters');
  return {
    version: FORMAT,
    category: workflow.get('category') || 'Wizard',
    shortdesc: childText(workflow, 'shortdesc').trim(),
    longdesc: childText(workflow, 'longdesc'),
    steps: [
      { shortdesc: parameters ? childText(parameters, 'stepdesc').trim() : '', parameters: parametersOf(workflow) },
      ...steps,
    ],
    actions: [...actions, { cib: toTemplate('', workflow.child('crm_script')) }],
  };
}

function readTemplate(file: string): Element {
  try {
    return parsed(readPlainText(file));
  } catch (error) {
    if (error instanceof CibError) throw error;
    throw fromSystemError(error, `Template does not exist: ${file}`);
  }
}

/** Keeps white space between two elements, which matters in a script, from being dropped. */
const SPACE_MARKER = '\ue000';

const parsed = (text: string): Element =>
  parseXml(
    text.replace(/<crm_script>.*?<\/crm_script>/gs, (script) => script.replace(/>(\s+)(?=<)/g, `>${SPACE_MARKER}$1`)),
  );

/** The text of all children of that name. */
const childText = (element: Element, name: string): string =>
  element
    .elements(name)
    .map((child) => child.text)
    .join('');

const parametersOf = (element: Element): Source[] =>
  (element.child('parameters')?.elements('parameter') ?? []).map((parameter) => {
    const content = parameter.child('content');
    const value = content?.get('default') ?? content?.get('value');
    return {
      name: parameter.get('name'),
      required: parameter.get('required') ?? false,
      unique: parameter.get('unique') ?? false,
      type: content?.get('type') ?? 'string',
      ...(value ? { value } : {}),
      shortdesc: childText(parameter, 'shortdesc').trim(),
      longdesc: childText(parameter, 'longdesc'),
    };
  });

/** Applies a workflow's override to a template parameter. */
function overridden(parameter: Source, use: Element): Source {
  const override = use.elements('override').find((one) => one.get('name') === parameter['name']);
  return override ? { ...parameter, value: override.get('value') ?? '', required: false } : parameter;
}

/** Converts `insert` and `if` elements to template tags. */
function toTemplate(scope: string, script: Element | undefined): string {
  if (!script) throw new CibError('EINVAL', 'the workflow has no crm_script');
  const tag = (sign: string, name: string, within = scope) => `{{${sign}${within ? `${within}:` : ''}${name}}}`;
  return script.children
    .map((child) => {
      if (child.kind !== 'element') return child.kind === 'text' ? child.text.replaceAll(SPACE_MARKER, '') : '';
      const condition = child.name === 'if' ? child.get('set') : undefined;
      if (condition) return tag('#', condition) + toTemplate(scope, child) + tag('/', condition);
      if (child.name === 'insert') return tag('', child.get('param') ?? '', child.get('from_template') ?? scope);
      return '';
    })
    .join('');
}
