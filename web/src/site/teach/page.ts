// The Teach page's cards, with the commonest work first: send the course, grade, run a class, publish, and write material.
import { html, nothing, type TemplateResult } from 'lit';
import { live } from 'lit/directives/live.js';
import { outline } from '../../../build/outline.ts';
import { form } from '../../core/form.ts';
import { type DrillId, drills, version1Drills } from '../../core/types/incident.ts';
import type { Course } from '../../teach/gradebook/sets.ts';
import '../../teach/authoring/authoring-element.ts';
import '../../teach/gradebook/gradebook-element.ts';
import '../../teach/code-grading/grading-element.ts';
import { plainDigits } from '../../ui/shell/typed-number.ts';
import { codeTitles } from '../code-titles.ts';
import type { SiteContext } from '../context.ts';
import { exerciseSetsOf } from '../course.ts';
import { namesIn } from '../lab-names.ts';
import { scormCard } from '../scorm/teach-card.ts';
import type { LabName } from '../structure.ts';
import type { TeachActions, TeachState } from '../teach.ts';
import { assignmentsOf } from './assignments.ts';
import { courseCard, jumpLinks, materialCard, releaseDownload, teachWords } from './cards.ts';
import { differencesPage } from './gallery/differences.ts';
import './gallery/gallery.ts';
import { galleryTexts } from './gallery/words.en.ts';
import './link-field.ts';
import { navigationTexts } from '../text/navigation.ts';
import { overviewTexts } from '../text/overview.ts';
import { verifierOf } from '../verifiers.ts';

const exercisesOf = ({ language }: SiteContext, lab: LabName) => outline[language][lab]?.exercises ?? [];

function gradebook(site: SiteContext, { offersEarlierDrills }: TeachState): TemplateResult {
  const names = namesIn(site.language);
  const sets = exerciseSetsOf(site).map((name) => ({
    name,
    title: names[name],
    exercises: exercisesOf(site, name),
    verifier: verifierOf(name),
  }));
  const codingTasks = exercisesOf(site, 'code');
  const assignments = assignmentsOf(site);
  const earlier = { name: 'incident', title: overviewTexts[site.language].drills.earlier.name, isOffered: offersEarlierDrills };
  const course: Course = { sets, earlier, codingTasks, assignments, titled: codeTitles(site) };
  return html`<section class="site-card" id="codes"><dlq-gradebook translate="no" .course=${course} .language=${site.language}></dlq-gradebook></section>`;
}

const grading = (site: SiteContext): TemplateResult =>
  html`<section class="site-card" id="code"><dlq-code-grading translate="no" .language=${site.language} .codeLab=${site.href('code')} .tasks=${exercisesOf(site, 'code')}></dlq-code-grading></section>`;

function drillLink(
  { language, href }: SiteContext,
  { drill, variant, offersEarlierDrills }: TeachState,
  { update }: TeachActions,
): TemplateResult {
  const words = overviewTexts[language].drills;
  const link = new URL(`${href('incident')}#${drill}${variant && `-${variant}`}`, location.href).href;
  const chooseDrill = ({ target }: Event) => update({ drill: (target as HTMLSelectElement).value as DrillId });
  const typeVariant = ({ target }: Event) =>
    update({
      variant: plainDigits((target as HTMLInputElement).value)
        .replace(/\D/g, '')
        .replace(/^0+(?=\d)/, ''),
    });
  const option = (id: DrillId) => html`<option value=${id} ?selected=${id === drill}>${navigationTexts[language].drills[id]}</option>`;
  const earlier = offersEarlierDrills ? html`<optgroup label=${words.earlier.name}>${version1Drills.map(option)}</optgroup>` : nothing;
  return html`<section class="site-card" id="drill">
    <h2>${words.assign}</h2>
    <p>${words.assignLead}</p>
    <div class="buttons">
      <label class="field"><span>${words.drill}</span>
        <select @change=${chooseDrill}>${drills.map(option)}${earlier}</select>
      </label>
      <label class="field"><span>${words.variant}</span>
        <input type="text" inputmode="numeric" maxlength="6" autocomplete="off" .value=${live(variant)} @input=${typeVariant} />
      </label>
    </div>
    <dlq-link-field .words=${teachWords[language].link} .label=${variant ? words.sameLink : words.ownLink} .link=${link}></dlq-link-field>
    <p class="note">${words.limits}</p>
  </section>`;
}

function galleryCard({ language }: SiteContext): TemplateResult {
  const { title, lead, openGallery } = galleryTexts[language];
  return html`<section class="site-card"><h2>${title}</h2><p>${lead}</p><a class="button primary" href="#embed">${openGallery}</a></section>`;
}

function downloads(site: SiteContext): TemplateResult {
  const { offline } = overviewTexts[site.language];
  return html`${scormCard(site)}
    <section class="site-card" id="offline">
      <h2>${offline.title}</h2>
      <p>${offline.lead}</p>
      ${releaseDownload('dlq-lab-course.html', offline.download, site.language)}
    </section>`;
}

/** The gallery loads its preview only once it has been opened. From then on it stays, with what the author has entered. */
export function teachViews(site: SiteContext, { view, hasOpenedGallery, offersEarlierDrills }: TeachState): TemplateResult {
  const { language } = site;
  const gallery = html`<dlq-embed-gallery ?hidden=${view !== 'embed'} .language=${language} .offersEarlierDrills=${offersEarlierDrills} .checklist=${`${site.href('learn')}#checklist`}></dlq-embed-gallery>`;
  return html`${hasOpenedGallery ? gallery : nothing} ${view === 'differences' ? differencesPage(language) : nothing}`;
}

export function teachCards(site: SiteContext, state: TeachState, actions: TeachActions): TemplateResult {
  const words = overviewTexts[site.language];
  // A single file has no address to send, and no other files beside it to embed or download.
  const publishing = form ? html`<p>${words.offline.onSiteOnly}</p>` : [galleryCard(site), downloads(site)];
  return html`${form ? nothing : courseCard(site)}
    ${jumpLinks(site, form ? ['codes', 'code', 'poll', 'exercise'] : ['codes', 'code', 'poll', 'embed', 'scorm', 'exercise'])}
    ${gradebook(site, state)} ${grading(site)}
    <section class="site-card" id="poll">
      <h2>${namesIn(site.language).class}</h2>
      <p>${outline[site.language].class?.description}</p>
      <a class="button primary" href=${site.href('class')}>${words.poll}</a>
    </section>
    ${drillLink(site, state, actions)} ${publishing} ${materialCard(site)}
    <section class="site-card" id="exercise"><dlq-authoring translate="no" .site=${site}></dlq-authoring></section>`;
}
