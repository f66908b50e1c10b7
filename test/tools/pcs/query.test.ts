/** `pcs status query resource`: scripts read the answer, or the exit status. */
import t from 'tap';
import { CibFile } from '../../harness/cib-file.js';

const DUMMY = 'class="ocf" provider="test" type="x"';
const RESOURCES = `<group id="g"><primitive id="a" ${DUMMY}/><primitive id="b" ${DUMMY}/></group>
  <clone id="c"><meta_attributes id="m"><nvpair id="n" name="globally-unique" value="true"/></meta_attributes><primitive id="d" ${DUMMY}/></clone>
  <bundle id="h"><docker image="i"/><network control-port="3121"/><primitive id="e" ${DUMMY}/></bundle>
  <primitive id="f" class="stonith" type="x"/>`;
const cib = new CibFile({ resources: RESOURCES });
t.teardown(() => cib.remove());

const CASES: Readonly<Record<string, readonly [code: number, stdout: string]>> = {
  'a exists': [0, 'True\n'],
  'nobody exists': [2, 'False\n'],
  'nobody exists --quiet': [2, ''],
  'a is-in-group': [0, 'True\ng\n'],
  'a is-in-group h': [2, 'False\ng\n'],
  'd is-in-clone c': [0, 'True\nc\n'],
  'd is-in-clone --quiet': [0, ''],
  'f is-stonith --quiet': [0, ''],
  'e is-in-bundle --quiet': [0, ''],
  'b get-index-in-group': [0, '1\n'],
  'g get-members': [0, 'a\nb\n'],
  'c get-type': [0, 'clone unique\n'],
  'c is-type clone unique': [0, 'True\n'],
  'g is-state stopped members all': [0, 'True\n'],
  'a is-state started': [2, 'False\n'],
  'a get-nodes': [0, '\n'],
  'a get-members': [1, ''],
  'a is-state started members all': [1, ''],
};

for (const [line, [code, stdout]] of Object.entries(CASES)) {
  t.test(line, async (t) => {
    const ran = await cib.pcs(`status query resource ${line}`);
    t.same([ran.code, ran.stdout], [code, stdout], ran.stderr);
  });
}
