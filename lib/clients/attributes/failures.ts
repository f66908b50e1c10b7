import type { FailureFilter } from './attributes.js';

const escapeRegExp = (text: string): string => text.replace(/[\\^$.[\]|()?*+{}]/g, '\\$&');

/** Matches the names of the attributes that a filter selects. */
export function failurePattern({ resource, operation, interval = 0 }: FailureFilter): RegExp {
  const resourcePattern = resource === undefined ? '.+' : escapeRegExp(resource);
  const operationPattern = operation === undefined ? '#.+_[0-9]+' : `#${escapeRegExp(operation)}_${interval}`;
  return new RegExp(`^(?:fail-count|last-failure)-${resourcePattern}${operationPattern}$`, 's');
}
