import { CibError } from '../../cib/result/error.js';
import type { Element } from '../../cib/xml/element.js';
import { withVariables } from '../../cib/xpath/variables.js';
import { shownMatches } from '../levels/configure/xpath-matches.js';
import type { Session } from '../session.js';

/** For a program, no match is no error. */
export const matchesIn = (
  session: Session,
  cib: Element,
  expression: string,
  variables: ReadonlyMap<string, string> = new Map(),
): Promise<{ path: string; text: string }[]> =>
  shownMatches(session, cib, withVariables(expression, variables)).catch((error: unknown) => {
    if (error instanceof CibError && error.code === 'ENXIO') return [];
    throw error;
  });
