/** What the examples in the help of the tools presume. */
import { CIB } from './site.js';

/** These run until they are stopped, or need the daemons, so they are only parsed. */
export const NOT_SIMULATED = /^crm_mon .*--(interval|daemonize)|^cibsecret /;

const SETUP: readonly (readonly [example: RegExp, ...lines: string[]])[] = [
  [/<resources\/>/, "cibadmin --replace --scope constraints --xml-text '<constraints/>'"],
  [/pacemaker\.xml/, 'cibadmin --query > pacemaker.xml'],
  [/--user tony/, 'pcs acl role create all read xpath /cib', 'pcs acl user create tony all', 'pcs acl enable'],
  [/^crm_shadow --create-empty/, 'crm_shadow --delete test --force'],
  [/^crm_shadow --diff/, 'crm_shadow --reset test --force', 'crm_attribute --name batch-limit --update 9'],
];

const CHANGED = CIB.replace('60s', '90s').replace(' epoch="1"', ' epoch="2"');
export const FILES = { 'cib.xml': CIB, 'file.xml': CIB, 'cib-old.xml': CIB, 'cib-new.xml': CHANGED };

/** An example's setup, and then the example without its pager and in the current directory. */
export function linesFor(example: string): string[] {
  const [, ...setup] = SETUP.find(([pattern]) => pattern.test(example)) ?? [];
  return [...setup, example.replace(/ \| less.*/, '').replace('/tmp/', '')];
}
