package com.cisco.jtapi;

import java.util.ArrayList;
import java.util.List;
import javax.telephony.CallObserver;
import javax.telephony.MethodNotSupportedException;
import javax.telephony.Provider;
import javax.telephony.ResourceUnavailableException;
import javax.telephony.events.Ev;

/** What terminals and addresses have in common: lines, which are open while they are observed. */
abstract class Endpoint<O> extends ObjectContainer {
    final ProviderImpl provider;
    final List<Line> lines = new ArrayList<>(1);
    final ObserverList<O> observers;
    final ObserverList<CallObserver> callObservers;
    private final String name;

    Endpoint(ProviderImpl provider, String name, Channel channel) {
        this.provider = provider;
        this.name = name;
        observers = new ObserverList<>(provider, channel);
        callObservers = new ObserverList<>(provider, Channel.CALL);
    }

    /** The devices that it is on; none if it is outside the provider's domain. */
    abstract List<Device> devices();

    abstract void requireUnrestricted();

    /** Reports the current state to a new observer. */
    abstract void snapshot(ObserverQueue queue);

    abstract Ev observationEnded();

    boolean isObserved() {
        return !observers.isEmpty() || !callObservers.isEmpty();
    }

    void endObservation() {
        observers.clear(observationEnded());
        callObservers.clear();
    }

    void add(O observer) throws ResourceUnavailableException {
        observe(() -> {
            ObserverQueue queue = observers.add(observer);
            if (queue != null) {
                snapshot(queue);
            }
        });
    }

    void remove(O observer) {
        unobserve(() -> observers.remove(observer, observationEnded()));
    }

    public void addCallObserver(CallObserver observer)
            throws ResourceUnavailableException, MethodNotSupportedException {
        observe(() -> {
            if (callObservers.add(observer) != null) {
                provider.calls.observerAdded(lines, observer);
            }
        });
    }

    public void removeCallObserver(CallObserver observer) {
        unobserve(() -> {
            if (callObservers.remove(observer) != null) {
                provider.calls.observerRemoved(lines, observer);
            }
        });
    }

    public CallObserver[] getCallObservers() {
        return callObservers.toArray(new CallObserver[0]);
    }

    public String getName() {
        return name;
    }

    public Provider getProvider() {
        return provider;
    }

    @Override
    public String toString() {
        return name;
    }

    private void observe(Runnable add) throws ResourceUnavailableException {
        synchronized (provider.lock) {
            if (devices().isEmpty()) {
                throw new ResourceUnavailableExceptionImpl(name + " is not in provider's domain");
            }
            requireUnrestricted();
            provider.observe(() -> {
                add.run();
                devices().forEach(Device::retry);
            });
        }
    }

    private void unobserve(Runnable remove) {
        provider.change(() -> {
            remove.run();
            devices().forEach(Device::reconcile);
        });
    }
}
