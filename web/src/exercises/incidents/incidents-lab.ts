// The five incidents of the course, as an exercise set that a host page or a SCORM package can show.
import { customElement } from 'lit/decorators.js';
import { IncidentLabElement } from '../../labs/incident/incident-lab.ts';
import { type DrillSet, version2 } from '../../labs/incident/sets.ts';

@customElement('dlq-lab-incident-v2')
export class IncidentsLabElement extends IncidentLabElement {
  protected override readonly ownSet: DrillSet = version2;
}
