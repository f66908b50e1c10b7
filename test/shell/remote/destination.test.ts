import t from 'tap';
import { takeDestination } from '../../../shell/remote/destination.js';

t.test('the option overrides CRM_HOST, which no child inherits', async (t) => {
  const env = { CRM_HOST: 'staging' };
  t.same(takeDestination('admin@prod', true, env), { host: 'admin@prod', usesSudo: true });
  t.same(env, {});
  for (const host of ['ssh://me@[::1]:2222', 'fe80::1%eth0', 'me@example.org@jump'])
    t.equal(takeDestination(undefined, false, { CRM_HOST: host })?.host, host);
  t.equal(takeDestination(undefined, false, { CIB_file: 'cib.xml' }), undefined);
});

t.test('what could select another cluster is refused', async (t) => {
  for (const host of ['', '-oProxyCommand=id', 'me@-oX', 'a b', 'a;b', '$(id)', 'a\n']) {
    t.throws(() => takeDestination(host, false, {}), /Invalid value .* for --host/s, host);
    t.throws(() => takeDestination(undefined, false, { CRM_HOST: host }), /for CRM_HOST/, host);
  }
  for (const name of ['CIB_file', 'METRONOME_DIR'])
    t.throws(() => takeDestination('node1', false, { [name]: '/x' }), new RegExp(`cannot be combined with .*${name}`));
  t.throws(() => takeDestination(undefined, true, {}), /--sudo needs --host/);
});
