/** Rare options and unusual input of the tools, on a CIB file. */
import { cibWith } from '../../harness/cib.js';
import { butNot, type Exercises, type FileExercises } from './exercise.js';

const AGENT = 'class="ocf" provider="heartbeat" type="Dummy"';
const CIB = cibWith({
  resources: `<!-- ]]> -->
    <primitive id="a" ${AGENT}><instance_attributes id="a-instance_attributes">
      <nvpair id="a-instance_attributes-x" name="renamed" value="1"/></instance_attributes></primitive>
    <primitive id="b" ${AGENT}>
      <instance_attributes id="ruled"><rule id="r"><expression id="e" attribute="#uname" operation="eq" value="n2"/></rule>
        <nvpair id="key1" name="key" value="one"/><nvpair id="pin1" name="pin" value="1234"/></instance_attributes>
      <instance_attributes id="plain">
        <nvpair id="key2" name="key" value="two"/><nvpair id="pin2" name="pin" value="1234"/></instance_attributes>
    </primitive>`,
  constraints: '<rsc_ticket id="needs-T" rsc="a" ticket="T"/>',
  status: '<tickets><ticket_state id="T" granted="true" owner="1"/></tickets>',
});
const ADD_NODE = `cibadmin -C -o nodes -X '<node id="1" uname="n1"/>'`;
const RENAMED = ['crm_resource -r a -g renamed', /^1\n$/] as const;

const EXERCISES: Exercises = {
  'a new attribute does not overwrite another with its usual id': [
    ['crm_resource -r a -p x -v 2', ...RENAMED],
    ['crm_resource -r a -g x', /^2\n$/],
    ADD_NODE,
    'crm_attribute -N n1 -n a.b -v 1',
    'crm_attribute -N n1 -n a/b -v 2 --set-name nodes-1',
    ['crm_attribute -N n1 -n a:b -v 3', 'crm_attribute -N n1 -G', /a\.b value=1.*a\/b value=2.*a:b value=3/s],
  ],
  '--element keeps the order of resources': [
    ['crm_resource -r a --element -p description -v x', 'crm_resource -l', /^a\nb\n$/],
  ],
  cibsecret: [
    ['cibsecret set a x secret', ...RENAMED],
    ['cibsecret set b new secret', 'crm_resource -r b -g new', /^lrm:\/\/\n$/],
    ['cibsecret stash b key', /another value of key remains in the CIB, in nvpair key1/],
    ['cibsecret stash b pin', 'cibadmin -Q', butNot(/pin2/, /"1234"/)],
    ['cibsecret unstash b pin', 'cibadmin -Q', /"1234".*"1234"/s],
  ],
  crm_ticket: [
    ['crm_ticket -L --output-as=json', /"owner": "1"/],
    ['crm_ticket -q --output-as=json', /"granted": "true"/],
    ['crm_ticket -c --output-as=json', /"rsc": "a"/],
    ['! crm_ticket -t T -S "a b" -v 1', /Invalid attribute name 'a b'/],
    ['! crm_ticket -t U -S id -v T --revoke --force', /Invalid attribute name 'id'/],
    ['! crm_ticket -t T --revoke -D owner', 'crm_ticket -L', /granted=true, owner=1/],
    ['crm_ticket -t T --revoke -D owner --force', 'crm_ticket -L', /\(granted=false\)/],
    [
      'crm_ticket -t T --standby --set-name unused --nvpair unused',
      'crm_ticket -q',
      butNot(/standby="true"/, /unused/),
    ],
  ],
  'unusual input': [
    ['cibadmin -Q --output-as=xml', /<!-- \]\]\]\]><!\[CDATA\[> -->/],
    ['! crm_resource -r a -d ""', ...RENAMED],
    ['! crm_resource -r a --element -p id -v b', /Cannot change the id/],
    ['! crm_mon --include=constructor', /--include options/],
    ['! crm_attribute --type constructor -N n1', /Could not map/],
  ],
  'rare options': [
    ADD_NODE,
    ['crm_attribute -n batch-limit -v 3 --force --inhibit-policy-engine', 'crm_attribute -n batch-limit -q', /^3\n$/],
    [`crm_diff -O '<cib epoch="1"/>' --new-string '<cib epoch="2"/>' --no-version`, /^$/],
    [`! crm_diff -O '<cib epoch="1"/>' --new-string '<cib epoch="2"/>'`, /<diff/],
    [`crm_diff --stdin --new-string '<a/>' < $HOME/a.xml`, /^$/],
    ['crm_failcount -G -r a -N n1 --attr-id x', /value=0\n.*ignoring deprecated option '--attr-id'/],
    ['crm_mon --pending --disable-ncurses', /^Cluster Summary:/],
    ['crm_mon --as-html=$HOME/page --interval 7s', 'cat $HOME/page', /http-equiv="refresh" content="7"/],
    ['crmadmin --nodes --ipc-name unused', /^cluster node: n1 \(1\)\n$/],
    ['! crmadmin --health', /not supported/],
    ['! fence_watchdog --action off --plug n1', /only by the cluster/],
  ],
};

export const RARE_INPUT: FileExercises = { files: { 'cib.xml': CIB, 'a.xml': '<a/>' }, tables: EXERCISES };
