import { Element } from '../../../cib/xml/element.js';
import type { ConfigurationEditor } from '../../../lib/editing/workspace.js';
import type { PcsContext } from '../cli/context.js';
import { findElement, searchProblem } from '../editing/elements.js';
import { freeId, sanitizeId } from '../editing/nvset.js';
import { alreadyExists, exclusiveOptions, idProblems } from '../output/messages.js';
import { listed } from '../output/text.js';
import {
  COUNT,
  checkNames,
  checkNotEmpty,
  checkRequired,
  checkValue,
  type Form,
  type Options,
  oneOf,
  PORT,
  POSITIVE,
} from '../validation/checks.js';
import { isInteger, isPort } from '../validation/values.js';
import { CONTAINER_TYPES } from './config/data.js';
import { inaccessibleInBundle } from './create.js';

/** Validates and edits a bundle's container, network, and port and storage mappings. */

const CONTAINER = ['image', 'network', 'options', 'promoted-max', 'run-command', 'replicas', 'replicas-per-host'];
const NETWORK = ['control-port', 'host-interface', 'host-netmask', 'ip-range-start'];

const NETMASK: Form = { fits: (value) => isInteger(value, 1, 32), hint: 'a number of bits of the mask (1..32)' };
const PORT_RANGE: Form = {
  fits: (value) => /^\d+-\d+$/.test(value) && value.split('-').every(isPort),
  hint: 'port-port',
};

const NUMBERS: Readonly<Record<string, Form>> = {
  'promoted-max': COUNT,
  replicas: POSITIVE,
  'replicas-per-host': POSITIVE,
};

export const containerOf = (bundle: Element): Element | undefined =>
  bundle.elements().find(({ name }) => CONTAINER_TYPES.includes(name));

export function checkType({ reports }: PcsContext, type: string): boolean {
  checkValue(reports, new Map([['type', type]]), 'type', oneOf(CONTAINER_TYPES), { label: 'container type' });
  return CONTAINER_TYPES.includes(type);
}

/** Validate the container options of `create` and `reset`. */
export function checkContainer({ reports }: PcsContext, options: Options): void {
  checkNames(reports, options, CONTAINER, { type: 'container', forceable: true });
  checkRequired(reports, options, ['image'], { type: 'container' });
  checkNotEmpty(reports, options, 'image', 'image name');
  for (const [name, form] of Object.entries(NUMBERS)) checkValue(reports, options, name, form);
}

/** Changes to a container: an empty value removes an option. */
export function checkContainerChange({ reports }: PcsContext, bundle: Element, options: Options): void {
  if (options.size === 0) return;
  const container = containerOf(bundle);
  if (!container) {
    reports.error(unsupportedContainer(bundle));
    return;
  }
  checkNames(reports, options, [...CONTAINER, ...removedNames(options)], { type: 'container', forceable: true });
  checkNotEmpty(reports, options, 'image', 'image name');
  for (const [name, form] of Object.entries(NUMBERS)) checkValue(reports, options, name, form, { removable: true });
  if (options.get('promoted-max') && container.get('masters') && options.get('masters') !== '') {
    reports.error("Cannot set container option 'promoted-max' because container option 'masters' is already set");
  }
}

export const unsupportedContainer = ({ id }: Element): string =>
  `Bundle '${id}' uses unsupported container type, therefore it is not possible to set its container options. Supported container types are: ${listed(CONTAINER_TYPES)}`;

const removedNames = (options: Options): string[] =>
  [...options].filter(([, value]) => value === '').map(([name]) => name);

/** @param bundle the existing bundle, for an update */
export function checkNetwork({ reports }: PcsContext, options: Options, bundle?: Element): void {
  const network = bundle?.child('network');
  const removable = network !== undefined;
  const member = bundle?.child('primitive');
  if (bundle && network && member) {
    const remainsSet = (name: string): boolean => Boolean(options.get(name) ?? network.get(name));
    const accessOptions = ['control-port', 'ip-range-start'];
    if (accessOptions.some((name) => network.get(name)) && !accessOptions.some(remainsSet)) {
      reports.forceableError(inaccessibleInBundle(bundle.id ?? '', member));
    }
  }
  const known = [...NETWORK, ...(removable ? removedNames(options) : [])];
  checkNames(reports, options, known, { type: 'network', forceable: true });
  checkValue(reports, options, 'control-port', PORT, { removable });
  checkValue(reports, options, 'host-netmask', NETMASK, { removable, forceable: true });
}

/** Validates mappings, and remembers their ids to detect duplicates. */
export class MappingCheck {
  private readonly given = new Set<string>();

  constructor(
    private readonly context: PcsContext,
    private readonly cib: Element,
  ) {}

  ports(mappings: readonly Options[]): void {
    const { reports } = this.context;
    const type = 'port-map';
    for (const options of mappings) {
      checkNames(reports, options, ['id', 'port', 'internal-port', 'range'], { type, forceable: true });
      this.id(options.get('id'), 'port-map id');
      if (options.has('internal-port') && !options.has('port')) {
        reports.error(
          "If port-map option 'internal-port' is specified, port-map option 'port' must be specified as well",
        );
      }
      this.requireOneOf(options, ['port', 'range'], type);
      checkValue(reports, options, 'port', PORT);
      checkValue(reports, options, 'internal-port', PORT);
      checkValue(reports, options, 'range', PORT_RANGE, { forceable: true });
    }
  }

  storage(mappings: readonly Options[]): void {
    const { reports } = this.context;
    const type = 'storage-map';
    for (const options of mappings) {
      const known = ['id', 'options', 'source-dir', 'source-dir-root', 'target-dir'];
      checkNames(reports, options, known, { type, forceable: true });
      this.id(options.get('id'), 'storage-map id');
      this.requireOneOf(options, ['source-dir', 'source-dir-root'], type);
      checkRequired(reports, options, ['target-dir'], { type });
    }
  }

  id(id: string | undefined, what: string): void {
    if (id === undefined) return;
    const problems = idProblems(id, what);
    if (problems.length === 0 && (this.given.has(id) || findElement(this.cib, id))) problems.push(alreadyExists(id));
    for (const problem of problems) this.context.reports.error(problem);
    this.given.add(id);
  }

  /** Require exactly one of two options. */
  private requireOneOf(options: Options, names: readonly [string, string], type: string): void {
    const { reports } = this.context;
    const count = names.filter((name) => options.has(name)).length;
    if (count === 0) reports.error(`${type} option '${names[0]}' or '${names[1]}' has to be specified`);
    if (count === 2) reports.error(exclusiveOptions(names, type));
  }
}

export function checkMappings(
  { reports }: PcsContext,
  cib: Element,
  bundle: Element,
  label: string,
  ids: readonly string[],
): void {
  const name = `${label}ping`;
  for (const id of ids) {
    if ([...bundle.walk()].some((element) => element.name === name && element.id === id)) continue;
    reports.error(searchProblem(cib, id, bundle, label));
  }
}

/** Options of a bundle that are set, added and removed. */
export interface BundleChange {
  readonly container: Options;
  readonly network: Options;
  readonly ports: readonly Options[];
  readonly storage: readonly Options[];
  /** Ids of the mappings to remove. */
  readonly removed: readonly string[];
}

export function changeBundle(editor: ConfigurationEditor, bundle: Element, change: BundleChange): void {
  // Generated ids must not collide with explicit ones.
  for (const options of [...change.ports, ...change.storage]) editor.ids.add(options.get('id') ?? '');
  const container = containerOf(bundle);
  if (container) setOptions(container, change.container);
  const network = bundle.child('network') ?? new Element('network');
  setOptions(network, change.network);
  const storage = bundle.child('storage') ?? new Element('storage');
  for (const section of [network, storage]) {
    for (const mapping of section.elements()) {
      if (!change.removed.includes(mapping.id ?? '')) continue;
      mapping.remove();
      // A new mapping may reuse the id.
      editor.ids.delete(mapping.id ?? '');
    }
  }
  for (const options of change.ports) {
    const suffix = options.get('port') ?? options.get('range');
    network.append(mappingOf(editor, 'port-mapping', `${bundle.id}-port-map-${suffix}`, options));
  }
  for (const options of change.storage) {
    storage.append(mappingOf(editor, 'storage-mapping', `${bundle.id}-storage-map`, options));
  }
  for (const section of [network, storage]) {
    if (!section.parent && section.children.length + section.attributes().length > 0) bundle.append(section);
  }
}

function mappingOf(editor: ConfigurationEditor, name: string, id: string, options: Options): Element {
  const mapping = new Element(name, { id: options.get('id') ?? freeId(editor, sanitizeId(id)) });
  setOptions(mapping, options);
  return mapping;
}

function setOptions(element: Element, options: Options): void {
  for (const [name, value] of options) {
    if (value === '') element.unset(name);
    else element.set(name, value);
  }
}
