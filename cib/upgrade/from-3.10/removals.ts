import type { Element } from '../../xml/element.js';
import { type Rule, rewrite } from '../rewrite.js';
import type { ReportChange } from '../step.js';
import type { Provenance } from './provenance.js';
import { Unsupported } from './unsupported.js';

/** Drops unsupported resources, the groups and clones that become empty, and their constraints. */
export function removeUnsupported(root: Element, provenance: Provenance, report: ReportChange): Element {
  const unsupported = new Unsupported(root);
  const dropIf =
    (drop: (element: Element) => boolean, onDrop?: (element: Element) => void): Rule =>
    (element, rewriter) => {
      if (!drop(element)) return rewriter.copy(element);
      onDrop?.(element);
      return undefined;
    };
  const constraint = (...attributes: readonly string[]): Rule =>
    dropIf((element) => unsupported.constraint(element, attributes));
  const reportEmptied = (element: Element): void =>
    report('info', `Dropping ${element.name} ${element.id ?? ''} because it would become empty`);
  return rewrite(root, {
    copied: provenance.inherit,
    named: {
      template: dropIf(unsupported.template, (element) =>
        reportRetiredClass('template', element, element.get('class'), report),
      ),
      primitive: dropIf(unsupported.primitive, (element) =>
        reportRetiredClass('resource', element, unsupported.classOf(element), report),
      ),
      group: dropIf(unsupported.group, reportEmptied),
      clone: dropIf(unsupported.clone, reportEmptied),
      bundle: dropIf(unsupported.bundle, ({ id = '' }) =>
        report('warning', `Dropping bundle resource ${id} because rkt containers are no longer supported`),
      ),
      nvpair: dropIf(isUnsupportedMeta, (pair) => reportDroppedMeta(pair, report)),
      resource_ref: dropIf(unsupported.reference),
      resource_set: dropIf(unsupported.resourceSet),
      rsc_location: constraint('rsc'),
      rsc_ticket: constraint('rsc'),
      rsc_colocation: constraint('rsc', 'with-rsc'),
      rsc_order: constraint('first', 'then'),
    },
  });
}

function reportRetiredClass(what: string, element: Element, kind: string | undefined, report: ReportChange): void {
  report('warning', `Dropping ${what} ${element.id ?? ''} because ${kind ?? ''} resources are no longer supported`);
}

const RESOURCES = ['template', 'primitive', 'group', 'clone', 'bundle', 'rsc_defaults'];
const OPERATIONS = ['op', 'op_defaults'];

/** By name: where such a meta-attribute is dropped, and what to use instead. */
const UNSUPPORTED_META: Readonly<Record<string, { readonly of: readonly string[]; readonly instead: string }>> = {
  'restart-type': { of: RESOURCES, instead: 'the "kind" attribute for relevant constraints' },
  can_fail: { of: OPERATIONS, instead: 'the "on-fail" operation attribute instead' },
  role_after_failure: { of: OPERATIONS, instead: 'the "on-fail" operation attribute instead' },
};

const unsupportedMeta = (pair: Element) => {
  const name = pair.get('name') ?? '';
  return Object.hasOwn(UNSUPPORTED_META, name) ? UNSUPPORTED_META[name] : undefined;
};

function isUnsupportedMeta(pair: Element): boolean {
  const set = pair.parent;
  return set?.name === 'meta_attributes' && (unsupportedMeta(pair)?.of.includes(set.parent?.name ?? '') ?? false);
}

function reportDroppedMeta(pair: Element, report: ReportChange): void {
  const name = pair.get('name') ?? '';
  const set = pair.parent?.id ?? '';
  const advice = `Consider setting ${unsupportedMeta(pair)?.instead}`;
  report('warning', `Dropping ${name} meta-attribute from ${set} because it is no longer supported. ${advice}`);
}
