import { emptyCib } from '../../../cib/document/empty.js';
import { serialize } from '../../../cib/xml/serialize.js';
import { butNot, type Exercises, type FileExercises } from './exercise.js';

const AGENT = `#!/bin/sh
echo '<resource-agent name="Disk"><version>1.0</version><parameters>
<parameter name="device" unique="1" required="1"><content type="string"/></parameter>
<parameter name="debug"><content type="string"/></parameter>
</parameters><actions/></resource-agent>'
`;

const EXERCISES: Exercises = {
  'a unique parameter may repeat within one resource': [
    'crm configure primitive a ocf:test:Disk params rule site eq x device=1 params rule site eq y device=1',
    ['! crm configure primitive b ocf:test:Disk device=1', /Resources a,b violate uniqueness/],
  ],
  'a template can refer to the set that has a required parameter': [
    "crm configure rsc_template s ocf:test:Disk params '$id=shared' device=1",
    "crm configure rsc_template t ocf:test:Disk params '$id-ref=shared'",
    ['crm configure primitive a @t debug=1', 'crm configure show a', /primitive a @t/],
  ],
  'a move expires after its resource has joined a group': [
    'crm configure node n1',
    'crm configure primitive a ocf:test:Disk device=1',
    'crm resource move a n1 PT1H',
    'crm configure group g a',
    'crm configure xpath set //date_expression end=2001-01-01',
    ['crm_resource --clear --expired', 'crm configure show', butNot(/group g/, /cli-prefer/)],
  ],
  'set, unset and show flat': [
    'crm configure primitive a ocf:test:Disk device=1',
    ['crm configure set a.debug 1', 'crm configure show flat a', /^a\.params\.debug 1$/m],
    ['crm configure unset type:primitive debug', 'crm configure show flat', butNot(/a\.params\.device 1/, /debug/)],
  ],
  crm_verify: [
    'crm_verify --live-check --quiet --save-xml $HOME/saved.xml',
    ['crm_verify --xml-file $HOME/saved.xml', /^$/],
    ['! crm_verify --live-check --xml-file $HOME/missing.xml', butNot(/Verification failed/, /connect/)],
  ],
};

export const EDITING: FileExercises = {
  files: { 'cib.xml': serialize(emptyCib()), 'ocf/resource.d/test/Disk': AGENT },
  setup: ['crm configure property fencing-enabled=false'],
  tables: EXERCISES,
};
