import t from 'tap';
import { bench, SMALL } from '../harness.js';

for (const line of [
  'configure delete web --dryrun',
  'configure delete --force web -n',
  'configure default-timeouts web --plan',
  'configure primitive p Dummy meta priority=1 --dryrun',
  'configure primitive p Dummy op monitor interval=10s --plan',
  'configure node gamma --dyr',
  'cib new --emtpy',
  'cluster rename --all',
  'cluster run true alpha -x',
  'corosync push beta --dryrun',
  'node attribute alpha set --forse rack=1',
  'resource failcount vip delete alpha --dryrun',
  'site ticket standby --all',
]) {
  t.test(`${line} is refused`, async (t) => {
    const { run, output, saved } = bench(t.testdir());
    t.notOk(await run(line));
    t.match(output(), /Unknown option -/);
    t.equal(saved(), SMALL);
  });
}

for (const line of [
  'configure set vip.ip --value',
  'configure primitive p Dummy params fake=--value',
  'configure location l vip rule -inf: mode eq --value',
  'resource param vip set ip --value',
]) {
  t.test(`${line} stores the value`, async (t) => {
    const { run, output, saved } = bench(t.testdir());
    t.ok(await run(line), output());
    t.match(saved(), 'value="--value"');
  });
}
