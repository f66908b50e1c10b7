import type { Element } from '../../../cib/xml/element.js';

/** A change of the CIB, classified for the DC. */
export type Observation =
  /** A change that aborts the transition. */
  | { readonly kind: 'changed'; readonly reason: string; readonly path: string }
  /** A removal of node state. It aborts the transition, unless that transition is taking the node down. */
  | { readonly kind: 'removed'; readonly reason: string; readonly path: string; readonly node: string }
  /** An entry of a resource's history. */
  | { readonly kind: 'result'; readonly entry: Element; readonly node: string }
  /** Histories of several resources at once: a node has rewritten its history. */
  | { readonly kind: 'refreshed'; readonly results: readonly { readonly entry: Element; readonly node: string }[] }
  /** An entry was deleted, which confirms a cancellation. */
  | { readonly kind: 'forgotten'; readonly entry: string; readonly node: string; readonly path: string };

/** Read a v2 patchset, as subscribers of the CIB get it. */
export const observe = (patch: Element): Observation[] => patch.elements('change').flatMap(observeChange);

const changed = (reason: string, path: string): Observation[] => [{ kind: 'changed', reason, path }];

function observeChange(change: Element): Observation[] {
  const operation = change.get('operation');
  const path = change.get('path');
  if (operation === undefined || path === undefined) return [];
  // The order of resources affects their placement.
  if (operation === 'move' && !path.startsWith('/cib/configuration/resources')) return [];
  const [subject] = (operation === 'modify' ? change.child('change-result') : change)?.elements() ?? [];
  const name = subject?.name;
  if (path.startsWith('/cib/configuration') || name === 'configuration') return changed('Configuration change', path);
  if (path.includes('/tickets') || name === 'tickets') return changed('Ticket attribute change', path);
  const node = /\/node_state\[@id='([^']*)'\]/.exec(path)?.[1];
  if (path.includes('/transient_attributes[') || name === 'transient_attributes') {
    return operation === 'delete' && node !== undefined
      ? [{ kind: 'removed', reason: 'Transient attribute change', path, node }]
      : changed('Transient attribute change', path);
  }
  if (operation === 'delete') return observeDeletion(path, node);
  return subject ? observeContent(subject, node, path) : [];
}

function observeDeletion(path: string, node: string | undefined): Observation[] {
  if (node === undefined) return [];
  const entry = /\/lrm_rsc_op\[@id='([^']*)'\]$/.exec(path)?.[1];
  // Controllers drop the entries of a migration only when it no longer affects placement.
  if (entry !== undefined && /_migrate_(?:to|from)_0$/.test(entry)) return [];
  if (entry !== undefined) return [{ kind: 'forgotten', entry, node, path }];
  if (path.includes('/lrm[')) return [{ kind: 'removed', reason: 'Resource state removal', path, node }];
  return [{ kind: 'removed', reason: 'Node state removal', path, node }];
}

/** @param subject a created element, or a modified one in its new state */
function observeContent(subject: Element, node: string | undefined, path: string): Observation[] {
  switch (subject.name) {
    case 'cib':
      return subject.elements().flatMap((section) => observeContent(section, node, path));
    case 'configuration':
      return changed('Non-status-only change', path);
    case 'status':
      return subject.elements().flatMap((state) => observeContent(state, state.id, path));
    case 'node_state': {
      const lrm = subject.child('lrm');
      const attributes = subject.child('transient_attributes') ? changed('Transient attribute change', path) : [];
      return [...(lrm ? observeContent(lrm, subject.id, path) : []), ...attributes];
    }
    case 'lrm':
      return subject.elements('lrm_resources').flatMap((list) => observeContent(list, node ?? subject.id, path));
    case 'lrm_resources': {
      const resources = subject.elements('lrm_resource');
      const results = resources.flatMap((resource) => resultsIn(resource, node));
      return resources.length > 1 ? [{ kind: 'refreshed', results }] : observeResource(resources[0], node, path);
    }
    case 'lrm_resource':
      return observeResource(subject, node, path);
    case 'lrm_rsc_op':
      return node === undefined ? [] : [{ kind: 'result', entry: subject, node }];
    default:
      return [];
  }
}

function observeResource(resource: Element | undefined, node: string | undefined, path: string): Observation[] {
  if (!resource) return [];
  const unlocked = resource.get('shutdown-lock') === '0' ? changed('Shutdown lock cleared', path) : [];
  return [...resultsIn(resource, node).map((result) => ({ kind: 'result' as const, ...result })), ...unlocked];
}

const resultsIn = (resource: Element, node: string | undefined): { entry: Element; node: string }[] =>
  node === undefined ? [] : resource.elements('lrm_rsc_op').map((entry) => ({ entry, node }));
