package io.rpcnet.docs.checkout;

import io.reactivex.rxjava3.core.Flowable;
import io.reactivex.rxjava3.core.Single;

import io.rpcnet.RpcContract;

@RpcContract(name = "shop.Stock")
interface RxStock {

	Single<Integer> count(String article);

	Flowable<Integer> watch(String article);

}
