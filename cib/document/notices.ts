/** Notices in the status section, which the CIB daemons announce until an operator resolves them. */
import type { Request } from '../operations/request.js';
import { Element } from '../xml/element.js';

export const noticesNamed = (cib: Element, name: string): Element[] => cib.child('status')?.elements(name) ?? [];

/** Resolved notices are kept, because a node that was offline would otherwise announce them again. */
export const isResolved = (notice: Element): boolean => notice.has('resolved');

/** Create notices, or set attributes of existing ones. */
export const updateNotices = (notices: Element[]): Request => ({
  operation: 'modify',
  section: 'status',
  input: new Element('status', {}, notices),
  options: { canCreate: true },
});

/** ISO 8601 in UTC, to the second. */
export const noticeTime = (milliseconds: number): string => new Date(milliseconds).toISOString().replace(/\.\d+/, '');
