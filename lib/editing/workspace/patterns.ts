import { posixPattern } from '../../../cib/posix/pattern.js';
import { ANY_RESOURCE, type Renamer, rewritesOf } from '../../../cib/references/names.js';
import type { Configuration } from './configuration.js';
import type { Remark } from './remove.js';

/** Reports each `rsc-pattern` that matches differently when the id of the outermost resource changes. */
export function remarkOnPatterns(
  configuration: Configuration,
  from: string,
  to: string,
  remark: Remark,
  rename?: Renamer,
): void {
  for (const location of configuration.mentioning(ANY_RESOURCE)) {
    if (rename && rewritesOf(location, rename).length > 0) continue;
    const pattern = location.get('rsc-pattern') ?? '';
    const regex = posixPattern(pattern.replace(/^!/, ''));
    const matches = (id: string): boolean => Boolean(regex?.exec(id)) !== pattern.startsWith('!');
    if (matches(from) === matches(to)) continue;
    const [matched, other] = matches(from) ? [from, to] : [to, from];
    remark(`placement may change: the pattern of location:${location.id} matches ${matched}, but not ${other}`);
  }
}
