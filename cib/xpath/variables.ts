import { CibError } from '../result/error.js';
import { xpathLiteral } from './literal.js';

/**
 * Replaces each `$NAME` outside literals with its value, as a string.
 * @throws CibError for an undefined name
 */
export const withVariables = (expression: string, variables: ReadonlyMap<string, string>): string =>
  expression.replace(/'[^']*'?|"[^"]*"?|\$([A-Za-z_][\w.-]*)/g, (match, name: string | undefined, offset: number) => {
    if (name === undefined) return match;
    const value = variables.get(name);
    if (value === undefined) throw new CibError('EINVAL', `undefined variable ${name}`, { column: offset + 1 });
    return xpathLiteral(value);
  });
