// What an application is told, in words and in order.
/* global lastAtMost, isCause, deviceLabel, serverTitle, nodeTitle */
/* exported eventWords, eventsOf */
const OUTAGE_CAUSES = {
	CALLMANAGER_FAILURE: 'its CallManager failed',
	REHOME_TO_HIGHER_PRIORITY_CM: 'moves to a preferred CallManager',
	NOCALLMANAGER_AVAILABLE: 'no CallManager is available',
	DEVICE_FAILURE: 'the device failed',
	DEVICE_UNREGISTERED: 'it was unregistered',
	REHOMING_FAILURE: 'its move failed',
	CTIMANAGER_FAILURE: 'the CTIManager failed',
	DEVICE_RESTRICTED: 'it is restricted',
	LINE_RESTRICTED: 'its line is restricted',
};
const REQUEST_WORDS = {
	ClientProviderOpen: 'login', ProviderDeviceAcquire: 'acquiring', DeviceOpen: 'opening', DeviceRegister: 'registering',
	LineCallInitiate: 'call',
};
const DEVICE_CHANGES = { CREATED: 'may now be opened', REMOVED: 'is taken away', CHANGED: 'was changed' };

const callerOf = ({ calling, dn }) => calling && calling !== dn ? ` (from ${calling})` : '';

// The events of sim/state/film_app.c. `is` has the words for the device, line and node of the event.
const EVENT_WORDS = {
	ProviderInService: (event, is) => `session in service on ${is.node}`,
	ProviderOutOfService: () => 'session out of service',
	ProviderClosed: event => 'session closed' + (event.text ? ': ' + event.text : ''),
	ProviderUserChanged: () => 'its user\'s groups changed',
	ProviderDeviceConfigurationChanged: (event, is) => `${is.device} ${DEVICE_CHANGES[event.change]}`,
	DeviceInService: (event, is) => `${is.device} in service on ${is.server}`,
	DeviceOutOfService: (event, is) => `${is.device} out of service` + (OUTAGE_CAUSES[event.cause] ? ': ' + OUTAGE_CAUSES[event.cause] : ''),
	DeviceClosed: (event, is) => `${is.device} closed` + (event.error === 'ACCESS_TO_DEVICE_DENIED' ? ': the application no longer controls it' : event.text ? ': ' + event.text : ''),
	LineInService: event => `line ${event.dn} in service`,
	LineOutOfService: event => `line ${event.dn} out of service`,
	NewCall: event => `new call at ${event.dn}${callerOf(event)}`,
	ExistingCall: event => `existing call at ${event.dn}`,
	CallClosed: event => `call at ${event.dn} ended${callerOf(event)}`,
	CallObservationEnded: event => `call at ${event.dn} no longer visible`,
	DeviceCallOpenLogicalChannel: (event, is) => `${is.device} needs a media address`,
	Response: (event, is) => [REQUEST_WORDS[event.request] || event.request || 'request', is.device, 'refused: ' + event.text]
		.filter(word => word).join(' '),
};

function eventWords(film, event) {
	const device = film.named.device.get(event.device);
	return EVENT_WORDS[event.event](event, {
		device: device ? device.type + ' ' + deviceLabel(device) : event.device,
		node: nodeTitle(film, event.node),
		server: serverTitle(film, event.node),
	});
}

// The newest events since the last step or fault: [{ event, number, after }]. `after` is the time since a fault.
function eventsOf(film, app, most) {
	const thing = film.named.event.get(app.name), since = film.lastMark(film.time, mark => mark.step || isCause(mark));
	const first = thing ? lastAtMost(thing.times, (since?.beat?.start ?? since?.t ?? -1) - 1e-4) + 1 : 0, events = [];
	for (let i = Math.max(first, thing?.index - most + 1); i <= thing?.index; i++)
		events.push({ event: thing.values[i], number: i - first + 1, after: since?.fault ? thing.times[i] - since.beat.start : null });
	return events;
}
