import { flag, list, maybe, named, object, type ShapeOf, text, type ValueOf } from '../../../lib/shape/shape.js';
import { wrapParagraphs } from '../../cluster-scripts/format.js';
import { isTemplate, type Parameter, type Script, type Step } from '../../cluster-scripts/model.js';
import { COMMON } from '../../cluster-scripts/parameters.js';

const PARAMETER = object({
  name: text(),
  shortdesc: text(),
  longdesc: text(),
  required: flag(),
  unique: flag(),
  advanced: maybe(flag('Advanced parameter')),
  type: maybe(text('Allowed values')),
  example: maybe({ kind: 'anything' }),
  value: maybe({ kind: 'anything', about: 'Default value' }),
});
/** Script descriptions have the fields of crmsh's JSON. */
export type DescribedParameter = ValueOf<typeof PARAMETER>;

export interface DescribedStep {
  readonly name?: string | undefined;
  readonly shortdesc: string;
  readonly longdesc: string;
  readonly required: boolean;
  readonly parameters?: readonly DescribedParameter[] | undefined;
  readonly steps?: readonly DescribedStep[] | undefined;
}

export type Description = ValueOf<typeof DESCRIPTION>;

export const describe = (script: Script): Description => ({
  name: script.name,
  category: script.category.toLowerCase(),
  shortdesc: script.shortdesc,
  longdesc: wrapParagraphs(script.longdesc),
  steps: script.steps.map(describedStep),
});

const describedStep = (step: Step): DescribedStep => ({
  ...(step.name === undefined ? {} : { name: step.name }),
  shortdesc: step.shortdesc,
  longdesc: wrapParagraphs(step.longdesc),
  required: step.required,
  ...(step.has.has('parameters') ? { parameters: step.parameters.map(describedParameter) } : {}),
  ...(step.has.has('steps') ? { steps: step.steps.map(describedStep) } : {}),
});

const describedParameter = ({
  type,
  value,
  example,
  values: _,
  isFromAgent: __,
  ...rest
}: Parameter): DescribedParameter => ({
  ...rest,
  longdesc: wrapParagraphs(rest.longdesc),
  ...(type === '' ? {} : { type }),
  ...(example === undefined ? {} : { example }),
  ...(value === undefined ? {} : { value: isTemplate(value) ? value.template : value }),
});

const TITLES: Readonly<Record<string, string>> = { wizard: 'Legacy Wizards', sap: 'SAP', nfs: 'NFS' };

export const prettyCategory = (category: string): string =>
  TITLES[category.toLowerCase()] ?? category.slice(0, 1).toUpperCase() + category.slice(1).toLowerCase();

/** @param all include advanced and common parameters */
export function descriptionText(script: Description, all: boolean): string {
  const steps = script.steps.map((step, at) => stepText(step, [at + 1], [], all)).join('\n');
  const text = `${script.name} (${prettyCategory(script.category)})\n${script.shortdesc}\n\n${script.longdesc}\n\n${steps}\n`;
  return `${text}${all ? `Common Parameters\n\n${commonText()}` : ''}\n`;
}

function stepText(step: DescribedStep, numbers: readonly number[], path: readonly string[], all: boolean): string {
  const title = `${numbers.join('.')}. ${wrapParagraphs(step.shortdesc) || 'Parameters'}${step.required ? '' : ' (optional)'}\n\n`;
  const inner = step.name === undefined ? path : [...path, step.name];
  return [
    title,
    ...(step.parameters ?? []).map((parameter) => parameterText(parameter, inner, all)),
    ...(step.steps ?? []).map((below, at) => stepText(below, [...numbers, at + 1], inner, all)),
  ].join('');
}

function parameterText(parameter: DescribedParameter, path: readonly string[], all: boolean): string {
  if (parameter.advanced && !all) return '';
  const { value } = parameter;
  const notes = [
    parameter.required ? ' (required) ' : '',
    parameter.unique ? ' (unique) ' : '',
    value === undefined || value === false || value === 0 ? '' : ` (default: ${pythonLiteral(value)})`,
  ];
  return `  ${[...path, parameter.name].join(':')}${notes.join('')}\n      ${parameter.shortdesc}\n`;
}

const pythonLiteral = (value: unknown): string => {
  if (value === true) return 'True';
  if (typeof value !== 'string') return String(value);
  return value.includes("'") && !value.includes('"') ? `"${value}"` : `'${value.replaceAll("'", "\\'")}'`;
};

const commonText = (): string =>
  Object.entries(COMMON)
    .map(([name, entry]) => {
      const initial = 'initial' in entry ? `      (default: ${entry.initial})\n` : '';
      return `  ${name}\n      ${entry.about}\n${initial}`;
    })
    .join('');

const STEP: ShapeOf<DescribedStep> = named('step', () =>
  object({
    name: maybe(text()),
    shortdesc: text(),
    longdesc: text(),
    required: flag(),
    parameters: maybe(list('parameter', PARAMETER)),
    steps: maybe(list('step', STEP)),
  }),
);

export const DESCRIPTION = object({
  name: text(),
  category: text(),
  shortdesc: text(),
  longdesc: text(),
  steps: list('step', STEP),
});
