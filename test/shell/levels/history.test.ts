import t from 'tap';
import { bench, SMALL } from '../harness.js';

const BUNDLES = `<bundle id="plain"><podman image="x" replicas="2"/></bundle>
  <bundle id="app"><docker image="x"/><network control-port="3121"/><primitive id="db" class="lsb" type="db"/></bundle>`;

const stopOf = (id: string): string =>
  [`Initiating stop operation ${id}_stop_0 on alpha`, `Result of stop operation for ${id} on alpha: ok`]
    .map((text) => `2019-03-22T10:00:06.0+00:00 alpha pacemaker-controld[4]:  notice: ${text}\n`)
    .join('');

for (const [bundle, member] of [
  ['plain', 'plain-podman-1'],
  ['app', 'db'],
] as const) {
  t.test(`a bundle's id stands for ${member}`, async (t) => {
    const alpha = { 'cib.xml': SMALL.replace('<resources>', `$&${BUNDLES}`), 'ha-log.txt': stopOf(member) };
    const directory = t.testdir({ report: { 'description.txt': '', alpha } });
    const { run, output } = bench(directory);
    t.ok(await run(`history source ${directory}/report`, `history why ${member}`));
    const expected = output();
    t.ok(await run(`history why ${bundle}`));
    t.equal(output(), expected);
    await run(`history resource ${bundle}`);
    t.match(output(), `${member}_stop_0`);
  });
}

t.test("a timestamp's offset counts, whatever the local time zone is", async (t) => {
  const local = new Date(Date.UTC(2020, 0, 2, 2)).toLocaleString('sv');
  for (const time of ['10:00:00.25+08:00', '07:30:00+0530', '01:00:00-01:00']) {
    const alpha = { 'ha-log.txt': `2020-01-02T${time} alpha line\n` };
    const directory = t.testdir({ report: { 'description.txt': '', alpha } });
    const { run, output } = bench(directory);
    await run(`history source ${directory}/report`, 'history info');
    t.match(output(), `Period: ${local}`, time);
  }
});
