/** pcs's command-line parsing: options, help and unknown commands. */
import t from 'tap';
import { CibFile } from '../../harness/cib-file.js';

const cib = new CibFile({});
t.teardown(() => cib.remove());
t.beforeEach(() => cib.reset({}));

const UNSUPPORTED = 'not supported in this command\n';
const CASES: Readonly<Record<string, readonly [code: number, stderr: RegExp | string]>> = {
  'acl enable': [0, ''],
  'acl enable --debug': [0, ''],
  'acl enable --force': [1, `Error: Specified option '--force' is ${UNSUPPORTED}`],
  'acl enable --force --all': [1, `Error: Specified options '--all', '--force' are ${UNSUPPORTED}`],
  'acl enable --bogus': [1, /^Error: option --bogus not recognized\n\nUsage: pcs /],
  'acl enable --no-': [1, /^Error: option --no- not a unique prefix\n/],
  'acl enable --full=1': [1, /^Error: option --full must not have an argument\n/],
  'acl enable --name': [1, /^Error: option --name requires argument\n/],
  'acl enable --all --all': [1, 'Error: --all can only be used once\n'],
  'tag list': [0, "Deprecation Warning: This command has been replaced by 'pcs tag config'.\n"],
  'acl nonsense': [1, /^\nUsage: pcs acl \.\.\.\n/],
  'acl role': [1, /^\nUsage: pcs acl role\.\.\.\n/],
  'acl role nonsense': [1, /^\nUsage: pcs acl role \.\.\.\n/],
  nonsense: [1, /^\nUsage: pcs \[-f FILE\]/],
};

for (const [line, [code, stderr]] of Object.entries(CASES)) {
  t.test(`pcs ${line}`, async (t) => {
    const ran = await cib.pcs(line);
    t.match(ran, { code, stdout: '', stderr });
    if (stderr === '') t.equal(ran.stderr, '');
  });
}

t.test('negative numbers are positional unless the line has a --', async (t) => {
  t.match(await cib.pcs('acl enable -5'), { code: 1, stderr: /^Deprecation Warning: Using '-5' without '--'/ });
  t.match(await cib.pcs('-5 -- acl enable'), { code: 1, stderr: /^Error: option -5 not recognized/ });
});

t.test('a dry run reports the change without applying it', async (t) => {
  const before = cib.text;
  const { code, stdout } = await cib.pcs('acl enable --dry-run');
  t.match(
    { code, stdout },
    {
      code: 0,
      stdout: /^Planned changes:\n {2}\+\+ \/cib\/configuration\/crm_config: {2}<cluster_property_set /,
    },
  );
  t.equal(cib.text, before);
});
