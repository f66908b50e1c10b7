import type { Session } from '../session.js';
import type { IsResource } from './route.js';

/** `describe` is also an alias of `script show`, and keeps that meaning for a script that names no resource. */
export async function withScriptLevel(session: Session, line: string, isResource: IsResource): Promise<string> {
  const name = /^\s*describe\s+(\w[\w.-]*)(?!.*--node)/.exec(line)?.[1];
  if (name === undefined || (await isResource(name))) return line;
  const catalog = await (await import('../levels/script/catalog.js')).catalogOf(session);
  return catalog.names.includes(name) ? `crm script ${line}` : line;
}
