// Takes a lesson in the console with its buttons alone, so that nothing here depends on how the map is drawn.
/* exported takeTurn, pointedAt */
const answered = new Set();
// For each question or goal with a link to the map: the words that are highlighted after a click on it.
const pointedAt = {};

const wordsOf = elements => [...elements].filter(e => e.checkVisibility()).map(e => e.textContent).join('').replace(/\s+/g, ' ');
const buttonIn = (parent, text) => [...parent.querySelectorAll('button')].find(button => button.textContent === text);

function giveAnswer(form, { question, given }) {
	if (answered.has(question))
		return;
	answered.add(question);
	given.split(', ').forEach(choice => buttonIn(form, choice).click());
	buttonIn(form, 'Submit')?.click();
}

// Does the next thing that the page waits for. `answers` are those of `rehome lesson --export`. Returns the score at the end.
function takeTurn(answers) {
	const panel = document.getElementById('story'), form = panel.querySelector('.question');
	const rowOf = e => answers.find(({ question }) => e.textContent.includes(question));
	for (const card of panel.querySelectorAll('.answer')) {
		const link = buttonIn(card, 'See it on the map');
		link?.click();
		if (link)
			pointedAt[rowOf(card).question] = wordsOf(document.querySelectorAll('[data-highlight]'));
	}
	if (form)
		giveAnswer(form, rowOf(form));
	else
		document.getElementById('story-next').click();
	return panel.querySelector('.score')?.textContent;
}
